/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease.core;

import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.Pulse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** What other nodes have promised this one, by the clock of this one. */
final class Echoes {

    private final TreeMap<NodeId, Long> untilNs = new TreeMap<>();

    /** The result of the last count, and how many more promises must outlast it before it can grow. */
    private long countedNs = LeaseTerm.PAST_NS;

    private int missing;

    /** Counts an echo from the time of its question: the answer may have waited through a pause. */
    void onEcho(final NodeId sender, final Pulse.Echo echo, final PrimaryRing ring, final long nowNs) {
        final boolean hasStayed =
                !RingId.isYounger(echo.sinceRingSeq(), ring.ringId().seq());
        if (hasStayed && echo.termNs() > 0 && echo.stampNs() <= nowNs) {
            final long promisedNs = echo.stampNs() + LeaseTerm.reliablePartNs(echo.termNs());
            untilNs.merge(sender, promisedNs, Math::max);
            if (promisedNs > countedNs) {
                missing--;
            }
        }
    }

    /** The tokens of a ring that has ended were promises of all its members. */
    void onTokens(final NodeSet members, final long tokensUntilNs) {
        members.forEach(member -> untilNs.merge(member, tokensUntilNs, Math::max));
    }

    void limit(final long latestNs) {
        untilNs.replaceAll((node, ns) -> Math.min(ns, latestNs));
    }

    void forget(final Predicate<NodeId> isForgotten) {
        untilNs.keySet().removeIf(isForgotten);
    }

    /** Until when no ring without this node can be primary. */
    long leaseUntilNs(final NodeId self, final PrimaryRing ring) {
        final List<Map.Entry<NodeId, Long>> longestFirst = new ArrayList<>(untilNs.entrySet());
        longestFirst.sort(Map.Entry.<NodeId, Long>comparingByValue().reversed());
        final int fewest = ring.fewestToBind();
        final List<NodeId> bound = new ArrayList<>(List.of(self));
        countedNs = LeaseTerm.PAST_NS;
        for (final Map.Entry<NodeId, Long> promise : longestFirst) {
            bound.add(promise.getKey());
            if (bound.size() >= fewest && ring.needsOneOf(NodeSet.copyOf(bound))) {
                countedNs = promise.getValue();
                break;
            }
        }
        missing = fewest
                - 1
                - (int) untilNs.values().stream().filter(ns -> ns > countedNs).count();
        return countedNs;
    }

    /** Of all the echoes to one question, only the one that completes a majority is worth a new count. */
    boolean mayProlongLease() {
        return missing <= 0;
    }
}
