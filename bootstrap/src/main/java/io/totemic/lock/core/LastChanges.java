/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import io.totemic.replicated.Place;
import java.util.ArrayList;
import java.util.List;

/**
 * The keys that were changed last, so that a node with ten thousand locks does not have to compare all of them after
 * each change. Immutable.
 *
 * @param after all later changes are known
 * @param newer the last changes, the latest first
 * @param older those before them, which are dropped when there are enough newer ones
 * @param newerCount length of {@code newer}
 */
record LastChanges(Place after, Change newer, Change older, int newerCount) {

    /** After this number of changes the older ones are dropped. */
    static final int NEWER_MAX = 1_024;

    /** After all places: no change is known. */
    static final LastChanges UNKNOWN = none(new Place(-1, -1));

    /** A changed key, linked to the one before it. */
    record Change(String key, Place at, Change before) {}

    /** Nothing is known: {@code now} and everything before it may have changed any key. */
    static LastChanges none(final Place now) {
        return new LastChanges(now, null, null, 0);
    }

    /** A copy with one more change. */
    LastChanges with(final String key, final Place now) {
        if (this.equals(UNKNOWN)) {
            return none(now);
        }
        if (newerCount < NEWER_MAX) {
            return new LastChanges(after, new Change(key, now, newer), older, newerCount + 1);
        }
        return new LastChanges(older == null ? after : older.at, new Change(key, now, null), newer, 1);
    }

    /** The keys that were changed after {@code seen}; null if that is not known, so that any may have been. */
    List<String> since(final Place seen) {
        if (seen.compareTo(after) < 0) {
            return null;
        }
        final List<String> keys = new ArrayList<>();
        for (final Change chain : new Change[] {newer, older}) {
            for (Change each = chain; each != null && each.at.compareTo(seen) > 0; each = each.before) {
                keys.add(each.key);
            }
        }
        return keys;
    }
}
