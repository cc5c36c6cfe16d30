/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic.data;

import io.totemic.replicated.Place;
import java.util.List;
import java.util.Optional;

/**
 * What a subscriber gets of the log from {@code after}, exclusive, to {@code next}, inclusive.
 *
 * @param missedBefore the end of a gap that comes before the events, exclusive
 * @param hasMore whether the log goes on after {@code next}
 */
public record Page(Place after, Optional<Place> missedBefore, List<StoredEvent> events, Place next, boolean hasMore) {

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
