/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.Map;

/**
 * How long the way to each member and back takes at best, as far as the receipts of disks have shown it.
 *
 * @param far the members that are much further from this node than a majority is
 * @param isRemote whether even a majority is far from this node, so that another node may be the better sequencer
 */
public record Distances(NodeSet far, boolean isRemote) {

    /** Nothing has been measured, or all members are near. */
    public static final Distances NEAR = new Distances(NodeSet.EMPTY, false);

    /** An acknowledgement may wait a little at a near node too, so a shorter round trip proves nothing. */
    private static final long FAR_NS = DiskReceipts.LATEST_NS + 2_000_000L;

    /** From the round trips to the other members of a ring of this size. */
    static Distances of(final Map<NodeId, Long> roundTripsNs, final int members) {
        final int others = members / 2;
        if (others == 0 || roundTripsNs.size() < others) {
            return NEAR;
        }
        final long majorityNs = roundTripsNs.values().stream().sorted().toList().get(others - 1);
        return new Distances(
                NodeSet.copyOf(roundTripsNs.keySet().stream()
                        .filter(node -> roundTripsNs.get(node) > FAR_NS + 2 * majorityNs)
                        .toList()),
                majorityNs > FAR_NS);
    }
}
