/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import io.totemic.lock.core.WaitingLine.Wish;
import io.totemic.replicated.Place;
import java.util.List;
import java.util.function.Predicate;

/**
 * One lock: its requests, its token, and whether a lost holder may still act.
 *
 * @param line the holders, followed by those that wait
 * @param token the place at which the lock was granted to the first of those that hold it together
 * @param lostAt the place at which a holder was removed because its node was lost: it may still act as holder.
 *     {@link Place#NONE} if nobody can
 * @param isLostAlone whether such a holder had the lock alone
 * @param value what the holder has published under this token; null if it has not
 */
record LockQueue(WaitingLine line, Place token, Place lostAt, boolean isLostAlone, String value) {

    /** Nobody requests the lock. */
    static final LockQueue FREE = new LockQueue(WaitingLine.EMPTY, Place.NONE, Place.NONE, false, null);

    /** Whether a lost holder may still act in a way that excludes this one. */
    boolean isContested(final boolean isShared) {
        return !lostAt.equals(Place.NONE) && (isLostAlone || !isShared);
    }

    /** Whether such a request would be granted at once. */
    boolean isFreeFor(final boolean isShared) {
        return (line.isEmpty() || (isShared && line.holders() == line.size() && line.isShared()))
                && !isContested(isShared);
    }

    boolean isForgettable() {
        return line.isEmpty() && lostAt.equals(Place.NONE);
    }

    /** The queue with one more request at its end. */
    LockQueue with(final Wish wish, final Place now) {
        return new LockQueue(line.with(wish), line.isEmpty() ? now : token, lostAt, isLostAlone, value);
    }

    /** The queue without the request of this owner, which must be in it. */
    LockQueue without(final Owner owner, final Place now) {
        final boolean isHeldOn = !line.isHeldBy(owner) || line.holders() > 1;
        return new LockQueue(line.without(owner), isHeldOn ? token : now, lostAt, isLostAlone, isHeldOn ? value : null);
    }

    /** The queue in which this sole holder shares the lock. The readers get a greater token than the writer had. */
    LockQueue downgraded(final Owner owner, final Place now) {
        return new LockQueue(line.sharedBy(owner), now, lostAt, isLostAlone, null);
    }

    /** The queue without the requests of lost nodes; the same object if there are none. */
    LockQueue retain(final Predicate<Owner> hasStayed, final Place now) {
        final List<Wish> left =
                line.stream().filter(wish -> hasStayed.test(wish.owner())).toList();
        if (left.size() == line.size()) {
            return this;
        }
        final long stayed = line.holderStream().filter(hasStayed).count();
        final boolean isAnyLost = stayed < line.holders();
        return new LockQueue(
                WaitingLine.of(left),
                stayed > 0 ? token : now,
                isAnyLost ? now : lostAt,
                isLostAlone || (isAnyLost && !line.isShared()),
                stayed > 0 ? value : null);
    }

    /** The queue when all holders that were lost up to {@code until} have certainly stopped. */
    LockQueue settle(final Place until) {
        return lostAt.equals(Place.NONE) || lostAt.compareTo(until) > 0
                ? this
                : new LockQueue(line, token, Place.NONE, false, value);
    }

    /** The queue with this published value, or with null for none. */
    LockQueue showing(final String published) {
        return new LockQueue(line, token, lostAt, isLostAlone, published);
    }
}
