/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import io.totemic.replicated.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Who holds one lock of a table, and who waits for it, in which order. Those that share the lock hold it together, as
 * long as they are at the head of the queue: who wants to share it waits behind one that waits to have it alone.
 *
 * @param wishes the holders, followed by those that wait
 * @param token the place at which the lock was granted to the first of those that hold it together
 * @param lostAt the place at which a holder was removed because its node was lost: it may still act as holder.
 *     {@link Place#NONE} if nobody can
 * @param isLostAlone whether such a holder had the lock alone
 */
record LockQueue(List<Wish> wishes, Place token, Place lostAt, boolean isLostAlone) {

    /** Nobody requests the lock. */
    static final LockQueue FREE = new LockQueue(List.of(), Place.NONE, Place.NONE, false);

    /**
     * A request for the lock.
     *
     * @param isShared whether others may hold the lock at the same time, if they share it too
     */
    record Wish(Owner owner, boolean isShared) {}

    LockQueue {
        wishes = List.copyOf(wishes);
    }

    /** Number of those that hold the lock. */
    int holders() {
        if (wishes.isEmpty() || !wishes.get(0).isShared()) {
            return wishes.size() > 0 ? 1 : 0;
        }
        int count = 0;
        while (count < wishes.size() && wishes.get(count).isShared()) {
            count++;
        }
        return count;
    }

    /** The place of this owner in the queue; -1 if it is not there. */
    int indexOf(final Owner owner) {
        for (int i = 0; i < wishes.size(); i++) {
            if (wishes.get(i).owner().equals(owner)) {
                return i;
            }
        }
        return -1;
    }

    /** Whether a lost holder may still act in a way that excludes this one. */
    boolean isContested(final boolean isShared) {
        return !lostAt.equals(Place.NONE) && (isLostAlone || !isShared);
    }

    /** Whether such a request would be granted at once. */
    boolean isFreeFor(final boolean isShared) {
        return (wishes.isEmpty()
                        || (isShared
                                && holders() == wishes.size()
                                && wishes.get(0).isShared()))
                && !isContested(isShared);
    }

    boolean isForgettable() {
        return wishes.isEmpty() && lostAt.equals(Place.NONE);
    }

    /** The queue with one more request at its end. */
    LockQueue with(final Wish wish, final Place now) {
        final List<Wish> longer = new ArrayList<>(wishes);
        longer.add(wish);
        return new LockQueue(longer, wishes.isEmpty() ? now : token, lostAt, isLostAlone);
    }

    /** The queue without the request at this index. */
    LockQueue without(final int index, final Place now) {
        final List<Wish> shorter = new ArrayList<>(wishes);
        shorter.remove(index);
        final boolean isHeldOn = index >= holders() || holders() > 1;
        return new LockQueue(shorter, isHeldOn ? token : now, lostAt, isLostAlone);
    }

    /** The queue without the requests of lost nodes; the same object if there are none. */
    LockQueue retain(final Predicate<Owner> hasStayed, final Place now) {
        final List<Wish> left =
                wishes.stream().filter(wish -> hasStayed.test(wish.owner())).toList();
        if (left.size() == wishes.size()) {
            return this;
        }
        final List<Wish> held = wishes.subList(0, holders());
        final long stayed =
                held.stream().filter(wish -> hasStayed.test(wish.owner())).count();
        final boolean isAnyLost = stayed < held.size();
        return new LockQueue(
                left,
                stayed > 0 ? token : now,
                isAnyLost ? now : lostAt,
                isLostAlone || (isAnyLost && !held.get(0).isShared()));
    }

    /** The queue when all holders that were lost up to {@code until} have certainly stopped. */
    LockQueue settle(final Place until) {
        return lostAt.equals(Place.NONE) || lostAt.compareTo(until) > 0
                ? this
                : new LockQueue(wishes, token, Place.NONE, false);
    }
}
