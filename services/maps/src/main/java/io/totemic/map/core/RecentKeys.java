/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.core;

import io.totemic.map.data.Bytes;
import java.util.Iterator;
import java.util.Optional;
import java.util.TreeSet;
import org.pcollections.ConsPStack;
import org.pcollections.PStack;

/**
 * The keys of the last changes, so that a replica finds out what has changed between two of its states without
 * comparing them. Immutable, and not part of what replicas agree on.
 *
 * @param count number of changes so far
 * @param latest the last changes, newest first
 * @param older those before them
 * @param latestBytes the memory that {@code latest} needs
 */
record RecentKeys(long count, PStack<Bytes> latest, PStack<Bytes> older, long latestBytes) {
    /** At least this many changes are known unless the map is small, and at most twice as many. */
    static final int KEPT = 1_000;

    static final RecentKeys NONE = new RecentKeys(0, ConsPStack.empty(), ConsPStack.empty(), 0);

    /** About the memory that a change needs beside its key. */
    private static final int CHANGE_BYTES = 56;

    private static final int ALLOWED_BYTES_MIN = 4 * 1024;

    /** Keeps no more than a fraction of the map's size: a small map is quickly compared as a whole. */
    RecentKeys plus(final Bytes key, final long mapBytes) {
        final long allowedBytes = Math.max(ALLOWED_BYTES_MIN, mapBytes / 16);
        final long bytes = (long) CHANGE_BYTES + key.length();
        if (latest.size() < KEPT && latestBytes + bytes <= allowedBytes) {
            return new RecentKeys(count + 1, latest.plus(key), older, latestBytes + bytes);
        }
        if (bytes > allowedBytes) {
            return new RecentKeys(count + 1, ConsPStack.empty(), ConsPStack.empty(), 0);
        }
        // A map that has shrunk lets go of the keys that it had.
        final PStack<Bytes> kept = latestBytes <= 2 * allowedBytes ? latest : ConsPStack.empty();
        return new RecentKeys(count + 1, ConsPStack.singleton(key), kept, bytes);
    }

    /** The keys that were changed after {@code earlier}; empty if some of them are no longer known. */
    Optional<TreeSet<Bytes>> since(final RecentKeys earlier) {
        long missing = count - earlier.count;
        if (missing < 0 || missing > latest.size() + older.size()) {
            return Optional.empty();
        }
        final TreeSet<Bytes> keys = new TreeSet<>();
        for (final Iterator<Bytes> key = latest.iterator(); missing > 0 && key.hasNext(); missing--) {
            keys.add(key.next());
        }
        for (final Iterator<Bytes> key = older.iterator(); missing > 0; missing--) {
            keys.add(key.next());
        }
        return Optional.of(keys);
    }
}
