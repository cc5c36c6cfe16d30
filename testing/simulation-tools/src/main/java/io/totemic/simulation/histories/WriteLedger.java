/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.map.Entry;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.Snapshot;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Calls a map, each time with a key of its own, and checks the answers.
 *
 * <ul>
 *   <li>Linearizability: a call follows every write that was answered before it.
 *   <li>Order: the writes to one handle take effect in the order of their calls.
 *   <li>Durability: in the end the map has each confirmed write, and no write that was refused. A write keeps its
 *       version, unless a new life has renumbered it because no survivor knew that it was confirmed.
 * </ul>
 */
@SuppressWarnings("FutureReturnValueIgnored") // the callbacks only record
final class WriteLedger {

    /** One map on one process. */
    static final class Handle {
        final ReplicatedMap<Long, byte[]> map;
        int openCalls;
        private final List<Long> keys = new ArrayList<>();

        Handle(final ReplicatedMap<Long, byte[]> map) {
            this.map = map;
        }
    }

    private final Supplier<Duration> now;
    private final Consumer<String> count;
    private final List<Handle> handles = new ArrayList<>();
    private final TreeMap<Long, Place> confirmed = new TreeMap<>();
    private final List<Long> refused = new ArrayList<>();
    private final List<String> mistakes = new ArrayList<>();
    private Place latest = Place.NONE;
    private long latestKey;
    private long writes;

    WriteLedger(final Supplier<Duration> now, final Consumer<String> count) {
        this.now = now;
        this.count = count;
    }

    Handle handleOf(final ReplicatedMap<Long, byte[]> map) {
        final Handle handle = new Handle(map);
        handles.add(handle);
        return handle;
    }

    List<String> mistakes() {
        return mistakes;
    }

    void write(final Handle handle, final int bytes) {
        final long key = ++writes;
        final Place before = latest;
        handle.openCalls++;
        handle.keys.add(key);
        handle.map.put(key, new byte[bytes]).whenComplete((version, failure) -> {
            handle.openCalls--;
            if (failure == null) {
                onConfirmed(key, version, before);
            } else if ((failure instanceof CompletionException ? failure.getCause() : failure)
                            instanceof NotDoneException notDone
                    && notDone.reason() != Reason.UNKNOWN) {
                refused.add(key);
            }
        });
    }

    private void onConfirmed(final long key, final Place version, final Place before) {
        count.accept("writes");
        confirmed.put(key, version);
        check(
                version.compareTo(before) > 0,
                () -> "Linearizability: write " + key + " has the version " + version + ", and began after " + before);
        if (version.compareTo(latest) > 0) {
            latest = version;
            latestKey = key;
        }
    }

    void read(final Handle handle) {
        final long key = latestKey;
        handle.openCalls++;
        handle.map.get(key).whenComplete((entry, failure) -> {
            handle.openCalls--;
            if (failure == null) {
                count.accept("reads");
                check(key == 0 || entry.isPresent(), () -> "Linearizability: a read misses write " + key);
            }
        });
    }

    void checkEnd(final Snapshot<Long, byte[]> map) {
        confirmed.forEach((key, version) -> check(
                map.get(key)
                        .map(Entry::version)
                        .filter(found -> found.equals(version) || found.life() > version.life())
                        .isPresent(),
                () -> "Durability: write " + key + " was confirmed at " + version + ", but the map has "
                        + map.get(key).map(Entry::version)));
        final List<Place> kept = confirmed.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .flatMap(write -> map.get(write.getKey()).map(Entry::version).stream())
                .toList();
        check(
                kept.equals(kept.stream().sorted().distinct().toList()),
                () -> "Order: a new life has changed the order of versions");
        refused.forEach(
                key -> check(!map.containsKey(key), () -> "Durability: write " + key + " was refused, but is there"));
        for (final Handle handle : handles) {
            final List<Place> versions = handle.keys.stream()
                    .map(confirmed::get)
                    .filter(Objects::nonNull)
                    .toList();
            check(
                    versions.equals(versions.stream().sorted().toList()),
                    () -> "Order: a write has overtaken another of its handle");
        }
    }

    /** Only the first mistake is noted: the others follow from it. */
    private void check(final boolean holds, final Supplier<String> mistake) {
        if (!holds && mistakes.isEmpty()) {
            mistakes.add(mistake.get() + ", after " + now.get());
        }
    }
}
