/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.data;

import io.totemic.replicated.Place;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Stream;

/** The entries of a map at one moment: the state of a replica, or what a client has read. Immutable. */
public interface MapContent {

    /**
     * What an entry counts beside its key and value: about the memory that it needs. All builds must have the same
     * number, because it decides whether a map is full.
     */
    int ENTRY_BYTES = 200;

    SortedMap<Bytes, Stored> entries();

    /** How many keys begin with these bytes. */
    default int countStartingWith(final Bytes prefix) {
        return Span.of(prefix).in(entries()).size();
    }

    default Spellings spellings() {
        return Spellings.NONE;
    }

    /** The size that is compared with the limit of the map. */
    default long bytes() {
        return entries().entrySet().stream()
                .mapToLong(entry -> (long) ENTRY_BYTES
                        + entry.getKey().length()
                        + entry.getValue().value().length())
                .sum();
    }

    /** The keys that have changed since an earlier state; empty if any may have. */
    default Optional<SortedSet<Bytes>> changedSince(final MapContent earlier) {
        return Optional.empty();
    }

    /**
     * The keys from {@code from} on that were written or removed after this place, in their order. Empty if the
     * removals of that time are not known.
     */
    default Optional<Stream<Bytes>> keysChangedAfter(final Place place, final Bytes from) {
        return Optional.empty();
    }
}
