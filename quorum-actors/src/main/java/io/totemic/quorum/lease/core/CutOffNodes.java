/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease.core;

import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.TreeMap;

/**
 * The nodes that a majority has left behind under {@code totemic.silence}, and that may not know it yet. Their leases
 * have ended, but they lose quorum only after the consensus timeout, because until then the whole network may just have
 * been down for a moment.
 *
 * <p>Source: {@code docs/decisions/0173-pacemaker-waits-for-the-lost-host.md}.
 */
final class CutOffNodes {
    private final TreeMap<NodeId, Long> informedAtNs = new TreeMap<>();

    /** These nodes are absent from a majority that has kept all its promises to them, so they seek a ring already. */
    void onLost(final NodeSet lost, final LeaseSettings own, final long nowNs) {
        lost.forEach(node -> informedAtNs.put(node, nowNs + own.consensusNs() + LeaseSettings.SILENCE_MARGIN_NS));
    }

    /** A ring is synchronised. If it is no majority, this node may be the one whose news the others wait for. */
    void onRing(final NodeSet members, final boolean isMajority) {
        informedAtNs.keySet().removeIf(node -> !isMajority || members.contains(node));
    }

    /** When all of them have reported that they have no quorum. */
    long informedNs() {
        return informedAtNs.values().stream().reduce(LeaseTerm.PAST_NS, Math::max);
    }
}
