/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.core;

import io.totemic.map.data.Bytes;
import io.totemic.replicated.Place;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.pcollections.ConsPStack;
import org.pcollections.PStack;

/**
 * The keys that were removed last, for watchers that resume at a place. A written entry needs no such note, because it
 * has its version. Immutable, and not part of what replicas agree on.
 *
 * @param horizon every removal after this place is noted; null if this replica does not know where its state began
 * @param latest the last removals, newest first
 * @param older those before them, which are dropped together
 */
record Removals(Place horizon, PStack<Removal> latest, long latestBytes, PStack<Removal> older, long olderBytes) {
    static final Removals UNKNOWN = after(null);

    /** About the memory that a removal needs beside its key. */
    private static final int REMOVAL_BYTES = 112;

    /** What each of the two stacks may have in any map. */
    private static final int ALLOWED_BYTES_MIN = 4 * 1024;

    /** Each stack may have this fraction of the map's size. */
    private static final int MAP_SHARES = 32;

    record Removal(Bytes key, Place place) {}

    /** Knows of nothing up to this place. */
    static Removals after(final Place place) {
        return new Removals(place, ConsPStack.empty(), 0, ConsPStack.empty(), 0);
    }

    /** A copy with one more removal, after which the map has this size. */
    Removals plus(final Bytes key, final Place place, final long mapBytes) {
        final long allowedBytes = Math.max(ALLOWED_BYTES_MIN, mapBytes / MAP_SHARES);
        final long bytes = (long) REMOVAL_BYTES + key.length();
        if (horizon == null) {
            return this;
        }
        if (bytes > allowedBytes) {
            return after(place);
        }
        final Removal removal = new Removal(key, place);
        if (latestBytes + bytes <= allowedBytes) {
            return new Removals(horizon, latest.plus(removal), latestBytes + bytes, older, olderBytes);
        }
        // A map that has shrunk lets go of all the keys that it had.
        return latestBytes > 2 * allowedBytes
                ? new Removals(latest.get(0).place, ConsPStack.singleton(removal), bytes, ConsPStack.empty(), 0)
                : new Removals(
                        older.isEmpty() ? horizon : older.get(0).place,
                        ConsPStack.singleton(removal),
                        bytes,
                        latest,
                        latestBytes);
    }

    /** The keys that were removed after this place; empty if some of them may be forgotten. */
    Optional<NavigableSet<Bytes>> since(final Place place) {
        if (horizon == null || place.compareTo(horizon) < 0) {
            return Optional.empty();
        }
        final NavigableSet<Bytes> keys = new TreeSet<>();
        for (final PStack<Removal> stack : List.of(latest, older)) {
            for (final Removal removal : stack) {
                if (removal.place.compareTo(place) <= 0) {
                    return Optional.of(keys);
                }
                keys.add(removal.key);
            }
        }
        return Optional.of(keys);
    }

    /** What these notes need beyond the few kilobytes that any open map has. */
    long heapBytes() {
        return Math.max(0, latestBytes + olderBytes - 2 * ALLOWED_BYTES_MIN);
    }
}
