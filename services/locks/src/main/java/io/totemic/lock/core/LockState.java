/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import io.totemic.lock.core.WaitingLine.Wish;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;

/** Who holds a lock, and who waits for it, in which order. The same at all replicas. Immutable. */
public final class LockState {

    /** Nobody requests the lock. */
    public static final LockState FREE = new LockState(List.of(), Place.NONE);

    private final WaitingLine line;
    private final Place token;
    private final LastChanges recent;

    /**
     * A state that was received.
     *
     * @param queue the holder, if there is one, followed by those that wait
     * @throws IllegalArgumentException if an owner is in the queue twice
     */
    public LockState(final List<Owner> queue, final Place token) {
        this(WaitingLine.of(queue.stream().map(owner -> new Wish(owner, false)).toList()), token, LastChanges.UNKNOWN);
    }

    private LockState(final WaitingLine line, final Place token, final LastChanges recent) {
        this.line = line;
        this.token = token;
        this.recent = recent;
    }

    /** A copy of the whole queue: the holder, if there is one, followed by those that wait. */
    public List<Owner> queue() {
        return line.stream().map(Wish::owner).toList();
    }

    /** The token of the holder: the place at which it was granted the lock. */
    public Place token() {
        return token;
    }

    /** Empty if the lock is free. */
    public Optional<Owner> holder() {
        return line.holderStream().findFirst();
    }

    /** Number of owners that wait behind the holder. */
    public int waiting() {
        return line.size() - line.holders();
    }

    /** Whether this owner holds the lock. */
    public boolean isHeldBy(final Owner owner) {
        return line.isHeldBy(owner);
    }

    /** Whether this owner holds the lock or waits for it. */
    public boolean contains(final Owner owner) {
        return line.contains(owner);
    }

    /** The state after {@code owner} has requested the lock, at the place {@code now}; unchanged if it had already. */
    public LockState acquire(final Owner owner, final Place now) {
        return contains(owner)
                ? this
                : new LockState(line.with(new Wish(owner, false)), line.isEmpty() ? now : token, after(owner, now));
    }

    /** The state after {@code owner} has released the lock, or withdrawn its request. */
    public LockState release(final Owner owner, final Place now) {
        return follow(contains(owner) ? line.without(owner) : line, now, after(owner, now));
    }

    /** The state without the owners at replicas that have not stayed. */
    public LockState retain(final SortedSet<GroupMember> stayed, final Place now) {
        final List<Wish> left = line.stream()
                .filter(wish -> stayed.contains(wish.owner().replica()))
                .toList();
        return follow(left.size() == line.size() ? line : WaitingLine.of(left), now, LastChanges.none(now));
    }

    private LockState follow(final WaitingLine next, final Place now, final LastChanges changes) {
        final boolean isHeldOn = holder().filter(next::isHeldBy).isPresent();
        return new LockState(next, isHeldOn ? token : now, changes);
    }

    private LastChanges after(final Owner owner, final Place now) {
        return recent.with(new LastChanges.Touched("", owner, false), now);
    }

    /** The owners whose requests may have changed after {@code seen}; empty if any may have. */
    Optional<List<Owner>> changedSince(final Place seen) {
        return Optional.ofNullable(recent.since(seen))
                .map(all -> all.stream().map(LastChanges.Touched::owner).toList());
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof LockState that && line.equals(that.line) && token.equals(that.token);
    }

    @Override
    public int hashCode() {
        return Objects.hash(line, token);
    }

    @Override
    public String toString() {
        return "LockState[queue=" + queue() + ", token=" + token + "]";
    }
}
