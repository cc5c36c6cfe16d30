/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.coordination.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides which members of a Pekko cluster have to leave it: those that are outside the ring with quorum. All nodes of
 * a part decide the same, because its ring is the same for all of them. What Pekko considers unreachable is only used
 * for members that were never seen on the ring, and for those whose process has ended.
 *
 * <p>A node without quorum removes itself. As long as the ring changes, nobody is removed.
 *
 * <p>Not thread-safe; called only by the downing actor. Members are identified by their unique addresses.
 */
public final class Outsiders {

    /**
     * What Pekko knows of a member.
     *
     * @param isUnreachable whether some member cannot reach it
     * @param hasEnded whether its process has certainly ended
     */
    public record Member(boolean isUnreachable, boolean hasEnded) {}

    private final String self;
    private long leaveAfterNs;
    private long removeAfterNs;
    private final TreeMap<String, Long> outsideSinceNs = new TreeMap<>();
    private final TreeSet<String> seenOnRing = new TreeSet<>();
    private boolean isQuorate;
    private boolean wasQuorate;
    private long notQuorateSinceNs;

    /**
     * For the member {@code self}.
     *
     * @param leaveAfterNs how long this node can be without quorum until it has to leave
     * @param removeAfterNs how long another one can be outside; longer, so that it has noticed before
     */
    public Outsiders(final String self, final long leaveAfterNs, final long removeAfterNs, final long nowNs) {
        this.self = self;
        this.leaveAfterNs = leaveAfterNs;
        this.removeAfterNs = removeAfterNs;
        notQuorateSinceNs = nowNs;
    }

    /** The timeouts of the ring may have changed. Whoever is outside already still has the longer of the two times. */
    public void onTimes(final long newLeaveAfterNs, final long newRemoveAfterNs) {
        leaveAfterNs = newLeaveAfterNs;
        removeAfterNs = outsideSinceNs.isEmpty() ? newRemoveAfterNs : Math.max(removeAfterNs, newRemoveAfterNs);
    }

    /** Whether this node has quorum. */
    public void onQuorum(final boolean isNowQuorate, final long nowNs) {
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
        if (!isQuorate) {
            final boolean isAlarming = wasQuorate || members.values().stream().anyMatch(Member::isUnreachable);
            return isAlarming && nowNs - notQuorateSinceNs >= leaveAfterNs ? List.of(self) : List.of();
        }
        final List<String> due = new ArrayList<>();
        for (final Map.Entry<String, Member> entry : members.entrySet()) {
            final String address = entry.getKey();
            final Member member = entry.getValue();
            if (address.equals(self) || onRing.contains(address)) {
                outsideSinceNs.remove(address);
            } else if (seenOnRing.contains(address) || member.isUnreachable()) {
                final long sinceNs = outsideSinceNs.computeIfAbsent(address, same -> nowNs);
                if (nowNs - sinceNs >= removeAfterNs || (member.isUnreachable() && member.hasEnded())) {
                    due.add(address);
                }
            }
        }
        return due;
    }
}
