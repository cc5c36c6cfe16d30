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

    /** Counts an echo from the time of its question: the answer may have waited through a pause. */
    void onEcho(final NodeId sender, final Pulse.Echo echo, final PrimaryRing ring, final long nowNs) {
        final boolean hasStayed =
                !RingId.isYounger(echo.sinceRingSeq(), ring.ringId().seq());
        if (hasStayed && echo.termNs() > 0 && echo.stampNs() <= nowNs) {
            untilNs.merge(sender, echo.stampNs() + LeaseTerm.reliablePartNs(echo.termNs()), Math::max);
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
        NodeSet bound = NodeSet.of(self);
        for (final Map.Entry<NodeId, Long> promise : longestFirst) {
            bound = bound.plus(promise.getKey());
            if (ring.needsOneOf(bound)) {
                return promise.getValue();
            }
        }
        return LeaseTerm.PAST_NS;
    }

    /** Whether {@link #leaseUntilNs} may be later than {@code ns}. Much cheaper to find out than that time. */
    boolean outlast(final long ns, final NodeId self, final PrimaryRing ring) {
        final List<NodeId> bound = new ArrayList<>();
        untilNs.forEach((node, promisedNs) -> {
            if (promisedNs > ns) {
                bound.add(node);
            }
        });
        return ring.needsOneOf(NodeSet.copyOf(bound).plus(self));
    }
}
