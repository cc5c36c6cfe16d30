/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import io.totemic.protocol.group.GroupMember;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/**
 * The requests for one lock in their order: the holders, followed by those that wait. Requests that share the lock
 * hold it together as long as they are at the head, so a reader waits behind a writer that waits.
 *
 * <p>Immutable. Adding and removing a request cost the logarithm of the length.
 */
final class WaitingLine {

    private static final Comparator<Owner> OWNERS =
            Comparator.comparing(Owner::replica).thenComparingLong(Owner::requestNumber);

    static final WaitingLine EMPTY = new WaitingLine(TreePMap.empty(), TreePMap.empty(OWNERS), 0, 0);

    /**
     * A request for the lock.
     *
     * @param isShared whether others may hold the lock at the same time, if they share it too
     */
    record Wish(Owner owner, boolean isShared) {}

    /** By tickets, which grow towards the end of the line, and mean nothing outside this object. */
    private final TreePMap<Long, Wish> wishes;

    private final TreePMap<Owner, Long> tickets;

    /** The holders are the requests with lower tickets. */
    private final long waitingFrom;

    private final int holders;

    private WaitingLine(
            final TreePMap<Long, Wish> wishes,
            final TreePMap<Owner, Long> tickets,
            final long waitingFrom,
            final int holders) {
        this.wishes = wishes;
        this.tickets = tickets;
        this.waitingFrom = waitingFrom;
        this.holders = holders;
    }

    /**
     * The line of these requests.
     *
     * @throws IllegalArgumentException if an owner has two
     */
    static WaitingLine of(final List<Wish> all) {
        WaitingLine line = EMPTY;
        for (final Wish wish : all) {
            line = line.with(wish);
        }
        return line;
    }

    int size() {
        return wishes.size();
    }

    boolean isEmpty() {
        return wishes.isEmpty();
    }

    /** Number of those that hold the lock. */
    int holders() {
        return holders;
    }

    /** Whether the lock is held by requests that share it. */
    boolean isShared() {
        return !isEmpty() && wishes.firstEntry().getValue().isShared();
    }

    boolean contains(final Owner owner) {
        return tickets.containsKey(owner);
    }

    /** The owners in this line that belong to this replica or guest. */
    Set<Owner> ownersAt(final GroupMember member) {
        return tickets.subMap(new Owner(member, Long.MIN_VALUE), true, new Owner(member, Long.MAX_VALUE), true)
                .keySet();
    }

    boolean isHeldBy(final Owner owner) {
        final Long ticket = tickets.get(owner);
        return ticket != null && ticket < waitingFrom;
    }

    Optional<Wish> firstWaiting() {
        return Optional.ofNullable(wishes.ceilingEntry(waitingFrom)).map(Map.Entry::getValue);
    }

    Stream<Wish> stream() {
        return wishes.entrySet().stream().map(Map.Entry::getValue);
    }

    /** Reads no further than the last holder. */
    Stream<Owner> holderStream() {
        return stream().limit(holders).map(Wish::owner);
    }

    /**
     * Whether the one change that made this line from {@code before} is news for holders: requests that waited have
     * become holders, the first request has begun to wait, or the last one has given up.
     */
    boolean isNewsForHolders(final WaitingLine before) {
        final boolean hasWaiters = size() > holders;
        return before.size() > before.holders ? waitingFrom != before.waitingFrom || !hasWaiters : hasWaiters;
    }

    /** The line with one more request at its end. */
    WaitingLine with(final Wish wish) {
        if (contains(wish.owner())) {
            throw new IllegalArgumentException(wish.owner() + " is in the queue twice");
        }
        final long ticket = isEmpty() ? waitingFrom : Math.max(waitingFrom, wishes.lastKey() + 1);
        return admitting(wishes.plus(ticket, wish), tickets.plus(wish.owner(), ticket), holders);
    }

    /** The line without the request of this owner, which must be in it. */
    WaitingLine without(final Owner owner) {
        return admitting(
                wishes.minus(tickets.get(owner)), tickets.minus(owner), isHeldBy(owner) ? holders - 1 : holders);
    }

    /** The line in which this owner, which must be in it, keeps its place but shares the lock. */
    WaitingLine sharedBy(final Owner owner) {
        return admitting(wishes.plus(tickets.get(owner), new Wish(owner, true)), tickets, holders);
    }

    /** Makes holders of the first requests that wait, as far as the remaining holders allow. */
    private WaitingLine admitting(
            final TreePMap<Long, Wish> newWishes, final TreePMap<Owner, Long> newTickets, final int remaining) {
        long from = waitingFrom;
        int count = remaining;
        Map.Entry<Long, Wish> next = newWishes.ceilingEntry(from);
        while (next != null
                && (count == 0
                        || (next.getValue().isShared()
                                && newWishes.firstEntry().getValue().isShared()))) {
            count++;
            from = next.getKey() + 1;
            next = newWishes.ceilingEntry(from);
        }
        return new WaitingLine(newWishes, newTickets, from, count);
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof WaitingLine that
                && (this == that || stream().toList().equals(that.stream().toList()));
    }

    @Override
    public int hashCode() {
        return stream().toList().hashCode();
    }

    @Override
    public String toString() {
        return stream().toList().toString();
    }
}
