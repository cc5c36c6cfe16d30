/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import io.totemic.annotation.InternalApi;
import java.util.List;

/**
 * A snapshot of the membership protocol.
 *
 * @param state the protocol state
 * @param ringId the current ring id; in COMMIT and RECOVERY, the id of the ring being formed
 * @param installedRingId the last installed ring
 * @param members members of that ring; empty before the first ring
 * @param gatherEntered number of times GATHER was entered
 * @param operationalEntered number of times OPERATIONAL was entered
 * @param peers connection status of each other node, in ascending order
 * @param linkFaults faulty links that prevent rings from merging, in ascending order; detected only while a node calls
 *     from outside the ring or is quarantined
 * @param levels the levels of the ring and its members, and the nodes that are too old for it
 * @param sickNodes the nodes that run but would hold up the ring, as far as this node knows
 */
public record MembershipStatus(
        StateName state,
        RingId ringId,
        RingId installedRingId,
        NodeSet members,
        long gatherEntered,
        long operationalEntered,
        List<PeerStatus> peers,
        List<LinkFault> linkFaults,
        @InternalApi RingLevels levels,
        List<SickNode> sickNodes) {

    /** The level of the last installed ring; the oldest level before the first ring. */
    @InternalApi
    public Level level() {
        return levels.ofRing().orElse(Level.OLDEST);
    }
}
