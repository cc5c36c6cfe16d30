/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;

/**
 * Who holds a lock, and who waits for it, in which order. The same at all replicas.
 *
 * @param queue the holder, if there is one, followed by those that wait
 * @param token the token of the holder: the place at which it was granted the lock
 */
public record LockState(List<Owner> queue, Place token) {

    /** Nobody requests the lock. */
    public static final LockState FREE = new LockState(List.of(), Place.NONE);

    public LockState {
        queue = List.copyOf(queue);
    }

    /** Whether this owner holds the lock. */
    public boolean isHeldBy(final Owner owner) {
        return !queue.isEmpty() && queue.get(0).equals(owner);
    }

    /** Whether this owner holds the lock or waits for it. */
    public boolean contains(final Owner owner) {
        return queue.contains(owner);
    }

    /** The state after {@code owner} has requested the lock, at the place {@code now}; unchanged if it had already. */
    public LockState acquire(final Owner owner, final Place now) {
        if (queue.contains(owner)) {
            return this;
        }
        final List<Owner> longer = new ArrayList<>(queue);
        longer.add(owner);
        return new LockState(longer, queue.isEmpty() ? now : token);
    }

    /** The state after {@code owner} has released the lock, or withdrawn its request. */
    public LockState release(final Owner owner, final Place now) {
        final List<Owner> shorter = new ArrayList<>(queue);
        shorter.remove(owner);
        return follow(shorter, now);
    }

    /** The state without the owners at replicas that have not stayed. */
    public LockState retain(final SortedSet<GroupMember> stayed, final Place now) {
        final List<Owner> shorter = new ArrayList<>(queue);
        shorter.removeIf(owner -> !stayed.contains(owner.replica()));
        return follow(shorter, now);
    }

    private LockState follow(final List<Owner> next, final Place now) {
        final boolean isHeldOn = !next.isEmpty() && isHeldBy(next.get(0));
        return new LockState(next, isHeldOn ? token : now);
    }
}
