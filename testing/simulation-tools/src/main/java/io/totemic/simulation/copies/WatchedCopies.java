/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.copies;

import io.totemic.map.Changes;
import io.totemic.map.Entry;
import io.totemic.map.Lifetime;
import io.totemic.map.SharedMap;
import io.totemic.map.Snapshot;
import io.totemic.map.Subscription;
import io.totemic.map.Write;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Processes that keep copies of one prefix of a map by {@code watchChanges}, and that write to it and beside it.
 *
 * <p>Each copy is held against whole reads of the map, which know nothing of changes. Of a copy and a read at two
 * places, the earlier one must have every entry of the later one whose version is old enough. So a removal that a
 * watcher has missed shows against an earlier read, and a write that it has missed shows against a later one.
 */
public final class WatchedCopies {
    /** Begins all keys that are written here. */
    public static final String KEYS = "copied/";

    private static final String WATCHED = KEYS + "watched/";
    private static final String BESIDE = KEYS + "beside/";
    private static final int WATCHED_KEYS = 40;

    /** Enough for a few writes to remove more keys than a small map remembers. */
    private static final int BESIDE_KEYS = 24;

    private static final int READS_KEPT = 8;
    private static final int CALLS_PENDING_MAX = 2;
    private static final int LOTS = 100;

    /** In one step of so many, the watched keys begin or end a time without writes. */
    private static final int QUIET_TURN = 600;

    private record Moment(Place place, Map<String, Entry<String>> entries) {}

    /** The part of one process. */
    public final class Copy {
        private final String name;
        private final SharedMap<String, String> map;
        private final Map<String, Entry<String>> entries = new TreeMap<>();
        private Place place = Place.NONE;
        private int pendingCalls;

        /** Null between two watches. */
        private Subscription watch;

        private Copy(final String name, final SharedMap<String, String> map) {
            this.name = name;
            this.map = map;
            resume();
        }

        private void resume() {
            watch = map.watchChanges(WATCHED, place, this::onChanges);
        }

        private void onChanges(final Changes<String, String> changes) {
            if (changes.isWhole()) {
                entries.clear();
            }
            entries.putAll(changes.writtenEntries());
            entries.keySet().removeAll(changes.removed());
            if (changes.place().compareTo(place) < 0) {
                mistakes.add("Copies: " + name + " goes back from " + place + " to " + changes.place());
            }
            place = changes.place();
            counts.accept(changes.isWhole() ? "copies made whole" : "copies changed");
            reads.forEach(this::compareWith);
        }

        private void compareWith(final Moment read) {
            if (read.place.life() == place.life()) {
                final Moment own = new Moment(place, entries);
                checkOrder(own, read);
                checkOrder(read, own);
            }
        }

        private void checkOrder(final Moment earlier, final Moment later) {
            if (earlier.place.compareTo(later.place) <= 0) {
                later.entries.forEach((key, entry) -> {
                    if (entry.version().compareTo(earlier.place) <= 0 && !entry.equals(earlier.entries.get(key))) {
                        mistakes.add("Copies: the copy of " + name + " at " + place + " differs from the map: " + key
                                + " is " + earlier.entries.get(key) + " at " + earlier.place + ", but " + entry
                                + " at " + later.place);
                    }
                });
            }
        }

        /** Call this every few milliseconds while the process runs. */
        public void step() {
            isQuiet ^= random.nextInt(QUIET_TURN) == 0;
            final int lot = random.nextInt(LOTS);
            if (lot == 0 && watch == null) {
                resume();
            } else if (lot == 1 && watch != null && random.nextInt(4) == 0) {
                watch.close();
                watch = null;
            } else if (pendingCalls < CALLS_PENDING_MAX && lot >= 2 && lot < 8) {
                pendingCalls++;
                (lot == 2 ? read() : map.write(lot < 6 && !isQuiet ? watchedWrites() : writesBeside()))
                        .whenComplete((result, failure) -> pendingCalls--);
            }
        }

        private CompletionStage<?> read() {
            return map.read().thenAccept(all -> onRead(new Moment(all.place(), all.startingWith(WATCHED))));
        }

        /** Whether the listener is still to be told of something that a read has shown. */
        public boolean lagsBehind(final Snapshot<String, String> all) {
            return watch != null && !entries.equals(all.startingWith(WATCHED));
        }
    }

    private final SplittableRandom random;
    private final Consumer<String> counts;
    private final List<Copy> copies = new ArrayList<>();
    private final Deque<Moment> reads = new ArrayDeque<>();
    private final Set<String> mistakes = new LinkedHashSet<>();
    private boolean isQuiet;
    private boolean areKeysBeside;

    /** {@code counts} receives the name of each event that is worth counting. */
    public WatchedCopies(final SplittableRandom random, final Consumer<String> counts) {
        this.random = random;
        this.counts = counts;
    }

    /** Begins a copy in the process of this name. */
    public Copy open(final String name, final SharedMap<String, String> map) {
        final Copy copy = new Copy(name, map);
        copies.add(copy);
        return copy;
    }

    /** The first violation so far. */
    public Optional<String> mistake() {
        return mistakes.stream().findFirst();
    }

    private void onRead(final Moment read) {
        reads.addLast(read);
        if (reads.size() > READS_KEPT) {
            reads.removeFirst();
        }
        copies.forEach(copy -> copy.compareWith(read));
    }

    /** Entries end in each of the three ways: by a write, by a tick, and with their owner. */
    private List<Write<String, String>> watchedWrites() {
        return random.ints(1 + random.nextInt(3), 0, WATCHED_KEYS)
                .distinct()
                .mapToObj(number -> {
                    final Write<String, String> put = Write.put(WATCHED + number, "" + random.nextInt());
                    return switch (random.nextInt(6)) {
                        case 0, 1 -> Write.<String, String>remove(put.key());
                        case 2 -> put.withLifetime(Lifetime.ttl(Duration.ofSeconds(1)));
                        case 3 -> put.withLifetime(Lifetime.EPHEMERAL);
                        default -> put;
                    };
                })
                .toList();
    }

    private List<Write<String, String>> writesBeside() {
        areKeysBeside = !areKeysBeside;
        return IntStream.range(0, BESIDE_KEYS)
                .mapToObj(number ->
                        areKeysBeside ? Write.put(BESIDE + number, "") : Write.<String, String>remove(BESIDE + number))
                .toList();
    }
}
