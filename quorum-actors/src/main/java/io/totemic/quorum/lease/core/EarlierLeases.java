/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease.core;

import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PrimaryRule;
import io.totemic.protocol.QuorumStatus;
import io.totemic.quorum.core.LeaseStart;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * What the leases of earlier rings mean for this one: when its own lease may begin, and when the locks of lost nodes
 * may be granted.
 */
final class EarlierLeases {

    private final LeaseStart start = new LeaseStart();
    private SortedMap<NodeId, Terms> terms = new TreeMap<>();
    private long synchronisedNs;
    private boolean isFirst;
    private long takeoverNs = LeaseTerm.PAST_NS;

    void onLeft(final NodeSet left, final long nowNs) {
        start.onLeft(left, nowNs);
    }

    void onSynchronised(final SortedMap<NodeId, Terms> newTerms, final long nowNs) {
        terms = newTerms;
        synchronisedNs = nowNs;
    }

    /**
     * The ring is primary. Returns when its lease may begin.
     *
     * @param assumedNs for how long a member that states no terms may still be bound by forgotten promises
     */
    long onPrimary(final QuorumStatus status, final PrimaryRule rule, final long assumedNs, final long nowNs) {
        final long startNs =
                start.onPrimary(status, rule, endsNs(status.members(), Terms::forgottenNs, assumedNs), nowNs);
        isFirst = start.isNobodyAbsent(rule)
                && terms.size() == status.members().size()
                && terms.values().stream().allMatch(Terms::isUnused);
        if (isFirst) {
            takeoverNs = LeaseTerm.PAST_NS;
            return startNs;
        }
        terms.values().forEach(each -> delayTakeover(synchronisedNs + each.takeoverNs()));
        // This ring takes the locks from absent nodes. If they return, their holders still need their time.
        delayTakeover(start.promisesKnownNs(rule, endsNs(status.members(), Terms::forgottenHoldersNs, assumedNs)));
        return startNs;
    }

    private Map<NodeId, Long> endsNs(final NodeSet members, final ToLongFunction<Terms> restNs, final long assumedNs) {
        final Map<NodeId, Long> ends = new TreeMap<>();
        for (final NodeId member : members) {
            ends.put(
                    member,
                    synchronisedNs + (terms.containsKey(member) ? restNs.applyAsLong(terms.get(member)) : assumedNs));
        }
        return ends;
    }

    void delayTakeover(final long untilNs) {
        takeoverNs = Math.max(takeoverNs, untilNs);
    }

    /** Whether the last primary ring is the first that its cluster has had, so that nobody has held a lock before. */
    boolean isFirst() {
        return isFirst;
    }

    /** When all holders that earlier rings have lost will have stopped. */
    long takeoverNs() {
        return takeoverNs;
    }

    /** What the members of the last synchronised ring have said. */
    SortedMap<NodeId, Terms> terms() {
        return terms;
    }
}
