/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.data;

import io.totemic.replicated.Place;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The keys with a prefix in which a map differs from what it was at an earlier place.
 *
 * @param isWhole whether these are all its keys instead, because the difference is not known
 * @param keys in their order. One that the map does not have was removed
 */
public record Difference(boolean isWhole, Stream<Bytes> keys) {
    /**
     * Compares a map, which is at the place {@code now}, with what it was at {@code since}.
     *
     * @param from the keys before this one are left out
     */
    public static Difference of(
            final MapContent map, final Place now, final Place since, final Bytes prefix, final Bytes from) {
        final Bytes first = from.compareTo(prefix) < 0 ? prefix : from;
        // A later place is from a life that was lost, or from another map.
        final boolean isEarlier = !since.equals(Place.NONE) && since.compareTo(now) <= 0;
        final Optional<Stream<Bytes>> changed = isEarlier ? map.keysChangedAfter(since, first) : Optional.empty();
        return new Difference(
                changed.isEmpty(),
                changed.orElseGet(() -> map.entries().tailMap(first).keySet().stream())
                        .takeWhile(key -> key.startsWith(prefix)));
    }
}
