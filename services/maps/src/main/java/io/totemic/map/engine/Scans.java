/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.calls.SchedulerClock;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.MapCall;
import io.totemic.map.EncodedKey;
import io.totemic.map.Snapshot;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Difference;
import io.totemic.map.data.Stored;
import io.totemic.replicated.Place;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Cuts scans into pages, and keeps the state of a long scan so that all pages show one moment. Safe from any thread.
 */
final class Scans {
    private static final long PAGE_BYTES = 256 * 1024;

    /** This bounds only the cursors themselves. {@link KeptMoments} limits the entries that they keep in memory. */
    private static final int CURSORS_MAX = 2_048;

    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(5);

    private record Cursor(String map, KeptMoments.Moment moment, long usedNs) {}

    private final SchedulerClock clock;

    /** The one that has been idle longest comes first. */
    private final Map<String, Cursor> cursors = new LinkedHashMap<>();

    Scans(final SchedulerClock clock) {
        this.clock = clock;
    }

    /** Closes {@code kept}, which holds that moment, when the scan is over. */
    synchronized Answer begin(final MapCall.Scan call, final KeptMoments.Moment kept, final Snapshot<?, ?> moment) {
        return page(call, kept, moment);
    }

    /** Empty if the call has no cursor that is still known, or if its memory was needed. */
    synchronized Optional<Answer> resume(final MapCall.Scan call) {
        final Cursor cursor = cursors.remove(call.cursor());
        if (cursor == null) {
            return Optional.empty();
        }
        final Optional<Snapshot<?, ?>> moment = cursor.moment.map().filter(any -> cursor.map.equals(call.map()));
        if (moment.isEmpty()) {
            cursor.moment.close();
        }
        return moment.map(found -> page(call, cursor.moment, found));
    }

    private Answer page(final MapCall.Scan call, final KeptMoments.Moment kept, final Snapshot<?, ?> moment) {
        final Bytes prefix =
                call.prefix() == null ? Bytes.of(new byte[0]) : call.prefix().bytes();
        final Difference changed = Difference.of(
                moment.state(),
                moment.place(),
                Objects.requireNonNullElse(call.since(), Place.NONE),
                prefix,
                call.after() == null ? prefix : call.after().bytes().next());

        final List<Answer.Item> items = new ArrayList<>();
        final List<EncodedKey> removed = new ArrayList<>();
        final Iterator<Bytes> keys = changed.keys().iterator();
        EncodedKey last = null;
        int keysLeft = Objects.requireNonNullElse(call.limit(), Integer.MAX_VALUE);
        for (long bytes = 0; bytes < PAGE_BYTES && keysLeft > 0 && keys.hasNext(); keysLeft--) {
            last = EncodedKey.exactly(keys.next());
            final Stored stored = moment.state().entries().get(last.bytes());
            if (stored == null) {
                removed.add(last);
                bytes += Answer.Entries.bytesOf(last);
            } else {
                final Answer.Item item = new Answer.Item(last, stored.value(), stored.version());
                items.add(item);
                bytes += item.bytes();
            }
        }

        final String cursor = keysLeft > 0 && keys.hasNext() ? UUID.randomUUID().toString() : null;
        if (cursor == null) {
            kept.close();
        } else {
            cursors.put(cursor, new Cursor(call.map(), kept, clock.nowNs()));
            makeRoom();
        }
        return call.since() == null
                ? Answer.Entries.of(moment.place(), moment.size(), items, cursor)
                : new Answer.Entries(
                        moment.place(),
                        moment.size(),
                        items,
                        cursor,
                        changed.isWhole(),
                        removed,
                        cursor == null ? null : last);
    }

    /** The map with the most cursors gives one up, so that the readers of one map cannot push out those of another. */
    private void makeRoom() {
        if (cursors.size() > CURSORS_MAX) {
            final Map<String, Long> counts =
                    cursors.values().stream().collect(Collectors.groupingBy(Cursor::map, Collectors.counting()));
            final long most = Collections.max(counts.values());
            final String idlest = cursors.entrySet().stream()
                    .filter(each -> counts.get(each.getValue().map) == most)
                    .findFirst()
                    .orElseThrow()
                    .getKey();
            cursors.remove(idlest).moment.close();
        }
    }

    synchronized void onTick(final long nowNs) {
        dropIf(cursor -> nowNs - cursor.usedNs > IDLE_NS || cursor.moment.map().isEmpty());
    }

    private void dropIf(final Predicate<Cursor> isOver) {
        for (final Iterator<Cursor> all = cursors.values().iterator(); all.hasNext(); ) {
            final Cursor cursor = all.next();
            if (isOver.test(cursor)) {
                all.remove();
                cursor.moment.close();
            }
        }
    }

    synchronized boolean isIdle() {
        return cursors.isEmpty();
    }
}
