/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.coordination.core;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides which members of a Pekko cluster have to leave it: those that are outside the ring with quorum. All nodes of
 * a part decide the same, because its ring is the same for all of them. What Pekko considers unreachable is only used
 * for members that were never seen on the ring, that leave in order, or whose process has ended.
 *
 * <p>A node without quorum removes itself. As long as the ring changes, nobody is removed. A new member has some time
 * to reach the ring, and the first members of a cluster wait until they are enough for quorum.
 *
 * <p>Not thread-safe; called only by the downing actor. Members are identified by their unique addresses.
 */
public final class Outsiders {

    /**
     * What Pekko knows of a member.
     *
     * @param isUnreachable whether some member cannot reach it
     * @param hasEnded whether its process has certainly ended
     * @param isLeaving whether it is leaving in order, and may still be handing over its work
     */
    public record Member(boolean isUnreachable, boolean hasEnded, boolean isLeaving) {}

    private final String self;
    private final long joinWithinNs;
    private long leaveAfterNs;
    private long removeAfterNs;
    private final TreeMap<String, Long> outsideSinceNs = new TreeMap<>();
    private final TreeSet<String> seenOnRing = new TreeSet<>();
    /** Since when each member that has never been on a ring with quorum could have been on one. */
    private final TreeMap<String, Long> awaitedSinceNs = new TreeMap<>();

    private int votesNeeded = Integer.MAX_VALUE;
    private boolean isQuorate;
    private boolean wasQuorate;
    private long notQuorateSinceNs;

    /**
     * For the member {@code self}.
     *
     * @param leaveAfterNs how long this node can be without quorum until it has to leave
     * @param removeAfterNs how long another one can be outside; longer, so that it has noticed before
     * @param joinWithinNs how long a new member may take to reach the ring
     */
    public Outsiders(
            final String self,
            final long leaveAfterNs,
            final long removeAfterNs,
            final long joinWithinNs,
            final long nowNs) {
        this.self = self;
        this.joinWithinNs = joinWithinNs;
        this.leaveAfterNs = leaveAfterNs;
        this.removeAfterNs = removeAfterNs;
        notQuorateSinceNs = nowNs;
    }

    /** The timeouts of the ring may have changed. Whoever is outside already still has the longer of the two times. */
    public void onTimes(final long newLeaveAfterNs, final long newRemoveAfterNs) {
        leaveAfterNs = newLeaveAfterNs;
        removeAfterNs = outsideSinceNs.isEmpty() ? newRemoveAfterNs : Math.max(removeAfterNs, newRemoveAfterNs);
    }

    /** Whether this node has quorum, and how many votes that takes. */
    public void onQuorum(final boolean isNowQuorate, final int quorum, final long nowNs) {
        votesNeeded = quorum;
        if (isQuorate && !isNowQuorate) {
            notQuorateSinceNs = nowNs;
            // Others may have quorum with those that were outside.
            outsideSinceNs.clear();
        }
        isQuorate = isNowQuorate;
        wasQuorate |= isNowQuorate;
    }

    /**
     * Returns the members that have to leave now.
     *
     * @param members all members of the Pekko cluster
     * @param onRing those whose nodes are on the ring of this node
     */
    public List<String> due(final SortedMap<String, Member> members, final TreeSet<String> onRing, final long nowNs) {
        seenOnRing.addAll(onRing);
        seenOnRing.retainAll(members.keySet());
        outsideSinceNs.keySet().retainAll(members.keySet());
        awaitedSinceNs.keySet().retainAll(members.keySet());
        if (!isQuorate) {
            return mustLeave(members, nowNs) ? List.of(self) : List.of();
        }
        final List<String> due = new ArrayList<>();
        members.forEach((address, member) -> {
            if (address.equals(self) || onRing.contains(address) || (member.isLeaving() && !member.isUnreachable())) {
                outsideSinceNs.remove(address);
            } else if (mustBeRemoved(address, member, nowNs)) {
                due.add(address);
            }
        });
        return due;
    }

    private boolean mustLeave(final SortedMap<String, Member> members, final long nowNs) {
        final boolean isAnyUnreachable = members.values().stream().anyMatch(Member::isUnreachable);
        if (!isAnyUnreachable && members.containsKey(self) && members.get(self).isLeaving()) {
            // The others reach this member too, and so wait for its hand-over.
            return false;
        }
        if (wasQuorate || isAnyUnreachable) {
            return nowNs - notQuorateSinceNs >= leaveAfterNs;
        }
        if (members.size() < votesNeeded) {
            awaitedSinceNs.remove(self);
            return false;
        }
        return isOverdue(self, nowNs);
    }

    private boolean mustBeRemoved(final String address, final Member member, final long nowNs) {
        if (!seenOnRing.contains(address) && !member.isUnreachable()) {
            return isOverdue(address, nowNs);
        }
        final long sinceNs = outsideSinceNs.computeIfAbsent(address, same -> nowNs);
        return nowNs - sinceNs >= removeAfterNs || (member.isUnreachable() && member.hasEnded());
    }

    private boolean isOverdue(final String address, final long nowNs) {
        return nowNs - awaitedSinceNs.computeIfAbsent(address, same -> nowNs) >= joinWithinNs;
    }
}
