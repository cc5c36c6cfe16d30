/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.Release;

/**
 * Settings of the membership protocol of one node.
 *
 * @param self this node
 * @param configured all nodes of the nodelist. Other nodes are rejected because there is no link to them
 * @param tokenNs token timeout
 * @param tokenRetransmitNs time after which the commit token is retransmitted
 * @param joinNs time after which a JOIN is repeated for the first time
 * @param sendJoinNs upper bound of the random delay before a JOIN; 0 for no delay
 * @param consensusNs time after which nodes that have not agreed are excluded
 * @param mergeNs interval at which a node reports which nodes it hears while it has quarantined one or is called from
 *     outside its ring
 * @param level the level that the node announces
 * @param excludesSick whether a node that answers may be left out for being sick
 * @param release what the node says that it runs; unknown for a simulated node, whose frames must not depend on the
 *     commit
 */
public record MembershipSettings(
        NodeId self,
        NodeSet configured,
        long tokenNs,
        long tokenRetransmitNs,
        long joinNs,
        long sendJoinNs,
        long consensusNs,
        long mergeNs,
        Level level,
        boolean excludesSick,
        Release release) {

    /** Maximum pause between two identical JOINs, as a multiple of {@code join}. */
    private static final int JOIN_PAUSE_MAX = 4;

    public MembershipSettings {
        if (!configured.contains(self)) {
            throw new IllegalArgumentException("node " + self + " is not in the nodelist " + configured);
        }
    }

    /** These settings with another release. */
    public MembershipSettings with(final Release newRelease) {
        return new MembershipSettings(
                self,
                configured,
                tokenNs,
                tokenRetransmitNs,
                joinNs,
                sendJoinNs,
                consensusNs,
                mergeNs,
                level,
                excludesSick,
                newRelease);
    }

    /** These settings with another level. */
    public MembershipSettings with(final Level newLevel) {
        return new MembershipSettings(
                self,
                configured,
                tokenNs,
                tokenRetransmitNs,
                joinNs,
                sendJoinNs,
                consensusNs,
                mergeNs,
                newLevel,
                excludesSick,
                release);
    }

    /** These settings with another nodelist. */
    public MembershipSettings with(final NodeSet newConfigured) {
        return new MembershipSettings(
                self,
                newConfigured,
                tokenNs,
                tokenRetransmitNs,
                joinNs,
                sendJoinNs,
                consensusNs,
                mergeNs,
                level,
                excludesSick,
                release);
    }

    /** These settings with another consensus timeout. */
    public MembershipSettings withConsensus(final long newConsensusNs) {
        return new MembershipSettings(
                self,
                configured,
                tokenNs,
                tokenRetransmitNs,
                joinNs,
                sendJoinNs,
                newConsensusNs,
                mergeNs,
                level,
                excludesSick,
                release);
    }

    /**
     * Maximum time after which a node in GATHER repeats its JOIN, in ns.
     *
     * <p>Differs from Corosync, which repeats it every {@code join}: here the second pause is twice as long, and all
     * later ones four times. Each JOIN is sent to all nodes; if many nodes start together on one host, sending JOINs
     * would otherwise take most of its CPU time.
     */
    public long joinPauseMaxNs() {
        return JOIN_PAUSE_MAX * joinNs;
    }
}
