/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import io.totemic.replicated.Place;
import java.util.ArrayList;
import java.util.List;

/**
 * The requests that were changed last, so that a node with ten thousand of them does not have to compare them all after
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

    /**
     * What a change has touched.
     *
     * @param owner whose request was added, removed or downgraded
     * @param isNewsForHolders see {@link WaitingLine#isNewsForHolders}
     * @param remark null if the line has changed
     */
    record Touched(String key, Owner owner, boolean isNewsForHolders, Remark remark) {}

    /** What was said about a lock, without a change of its line. */
    sealed interface Remark {}

    /** The owner has asked at this place whether a holder has yet to unlock. */
    record Doubt(Place at) implements Remark {}

    /** A holder had yet to unlock when its node had seen this place. */
    record Vouch(Place seen) implements Remark {}

    /** A change, linked to the one before it. */
    record Change(Touched touched, Place at, Change before) {}

    /** Nothing is known: {@code now} and everything before it may have changed any key. */
    static LastChanges none(final Place now) {
        return new LastChanges(now, null, null, 0);
    }

    /** A copy with one more change. */
    LastChanges with(final Touched touched, final Place now) {
        if (this.equals(UNKNOWN)) {
            return none(now);
        }
        if (newerCount < NEWER_MAX) {
            return new LastChanges(after, new Change(touched, now, newer), older, newerCount + 1);
        }
        return new LastChanges(older == null ? after : older.at, new Change(touched, now, null), newer, 1);
    }

    /** What was changed after {@code seen}; null if that is not known, so that anything may have been. */
    List<Touched> since(final Place seen) {
        if (seen.compareTo(after) < 0) {
            return null;
        }
        final List<Touched> all = new ArrayList<>();
        for (final Change chain : new Change[] {newer, older}) {
            for (Change each = chain; each != null && each.at.compareTo(seen) > 0; each = each.before) {
                all.add(each.touched);
            }
        }
        return all;
    }
}
