/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.calls.SchedulerClock;
import io.totemic.client.wire.Answer;
import io.totemic.client.wire.Call;
import io.totemic.client.wire.Refusal;
import io.totemic.map.EncodedKey;
import io.totemic.map.Snapshot;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Stored;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Cuts scans into pages, and keeps the state of a long scan so that all pages show one moment. Safe from any thread.
 */
final class Scans {
    private static final long PAGE_BYTES = 256 * 1024;

    /** Each cursor keeps entries in memory that the map may have replaced since. */
    private static final int CURSORS_MAX = 4;

    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long LIFE_NS = TimeUnit.SECONDS.toNanos(30);

    private record Cursor(String map, Snapshot<?, ?> moment, long begunNs, long usedNs) {}

    private final SchedulerClock clock;
    private final Map<String, Cursor> cursors = new HashMap<>();

    Scans(final SchedulerClock clock) {
        this.clock = clock;
    }

    synchronized Answer begin(final Call.Scan call, final Snapshot<?, ?> moment) {
        return page(call, moment, clock.nowNs());
    }

    /** Empty if the call has no cursor that is still known. */
    synchronized Optional<Answer> resume(final Call.Scan call) {
        return Optional.ofNullable(cursors.remove(call.cursor()))
                .filter(cursor -> cursor.map.equals(call.map()))
                .map(cursor -> page(call, cursor.moment, cursor.begunNs));
    }

    private Answer page(final Call.Scan call, final Snapshot<?, ?> moment, final long begunNs) {
        final Bytes prefix =
                call.prefix() == null ? Bytes.of(new byte[0]) : call.prefix().bytes();
        final Bytes after = call.after() == null ? null : call.after().bytes();
        final SortedMap<Bytes, Stored> all = moment.state().entries();
        final List<Answer.Item> items = new ArrayList<>();
        long bytes = 0;
        for (final var entry : all.tailMap(after == null || after.compareTo(prefix) < 0 ? prefix : after)
                .entrySet()) {
            if (!entry.getKey().first(prefix.length()).equals(prefix)) {
                break;
            }
            if (bytes >= PAGE_BYTES) {
                if (cursors.size() >= CURSORS_MAX) {
                    return Refusal.NODE_BUSY.because(CURSORS_MAX + " long scans are under way on this node");
                }
                final String id = UUID.randomUUID().toString();
                cursors.put(id, new Cursor(call.map(), moment, begunNs, clock.nowNs()));
                return new Answer.Entries(moment.place(), all.size(), items, id);
            }
            if (!entry.getKey().equals(after)) {
                final Answer.Item item = new Answer.Item(
                        EncodedKey.exactly(entry.getKey()),
                        entry.getValue().value(),
                        entry.getValue().version());
                items.add(item);
                bytes += item.bytes();
            }
        }
        return new Answer.Entries(moment.place(), all.size(), items, null);
    }

    synchronized void onTick(final long nowNs) {
        cursors.values().removeIf(cursor -> nowNs - cursor.usedNs > IDLE_NS || nowNs - cursor.begunNs > LIFE_NS);
    }

    synchronized boolean isIdle() {
        return cursors.isEmpty();
    }
}
