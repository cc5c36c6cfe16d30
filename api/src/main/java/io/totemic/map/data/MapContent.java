/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.data;

import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/** The entries of a map at one moment: the state of a replica, or what a client has read. Immutable. */
public interface MapContent {

    /**
     * What an entry counts beside its key and value: about the memory that it needs. All builds must have the same
     * number, because it decides whether a map is full.
     */
    int ENTRY_BYTES = 200;

    SortedMap<Bytes, Stored> entries();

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
}
