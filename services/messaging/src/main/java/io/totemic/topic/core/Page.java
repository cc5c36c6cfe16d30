/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic.core;

import io.totemic.map.core.Bytes;
import io.totemic.replicated.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a subscriber gets of the log from {@code after}, exclusive, to {@code next}, inclusive.
 *
 * @param missedBefore the end of a gap that comes before the events, exclusive
 * @param hasMore whether the log goes on after {@code next}
 */
public record Page(Place after, Optional<Place> missedBefore, List<StoredEvent> events, Place next, boolean hasMore) {
    private static final int EVENTS_MAX = 1_024;
    private static final int BYTES_MAX = 256 * 1024;

    /** Bounds the time of a read whose prefix matches little. */
    private static final int SCANNED_MAX = 4_096;

    /** The state must be the latest of all if it {@link TopicState#isBehind} that place. */
    public static Page of(final TopicState state, final Place after, final Bytes prefix) {
        final EventLog log = state.log();
        final Place start = state.isBehind(after) ? log.floor() : log.skipGap(after);

        final List<StoredEvent> found = new ArrayList<>();
        Place reached = start;
        long bytes = 0;
        for (int scanned = 0; scanned < SCANNED_MAX && found.size() < EVENTS_MAX && bytes < BYTES_MAX; scanned++) {
            final Optional<StoredEvent> event = log.following(reached);
            if (event.isEmpty()) {
                break;
            }
            reached = event.get().place();
            if (event.get().hasPrefix(prefix)) {
                found.add(event.get());
                bytes += event.get().bytes();
            }
        }
        return new Page(
                after,
                start.equals(after) ? Optional.empty() : Optional.of(justAfter(start)),
                found,
                reached,
                reached.compareTo(log.end()) < 0);
    }

    /** A page without events, which only fixes where a subscriber begins. */
    public static Page startingAfter(final Place start) {
        return new Page(start, Optional.empty(), List.of(), start, true);
    }

    public static Place justAfter(final Place place) {
        return new Place(place.life(), place.index() + 1);
    }

    public static Place justBefore(final Place place) {
        return new Place(place.life(), place.index() - 1);
    }
}
