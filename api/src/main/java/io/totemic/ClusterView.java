/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import io.totemic.annotation.InternalApi;
import io.totemic.config.NodeConfig;
import io.totemic.protocol.MembershipStatus;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.StateName;
import io.totemic.protocol.TrackerStatus;
import io.totemic.protocol.codec.FrameFault;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * What one node knows of the cluster at one moment.
 *
 * @param self this node
 * @param configured the nodelist, in the order of the file
 * @param membership state, ring and members
 * @param quorum the quorum decision on the current configuration, and the reason for it
 * @param tracker counters of message ordering
 * @param drops number of frames from outside that were dropped, for each kind of fault; contains all kinds
 * @param handshakes number of frames from outside that only prove that a peer is there, and so reach no protocol actor
 */
public record ClusterView(
        NodeConfig self,
        List<NodeConfig> configured,
        MembershipStatus membership,
        QuorumStatus quorum,
        @InternalApi TrackerStatus tracker,
        @InternalApi Map<FrameFault, Long> drops,
        @InternalApi long handshakes) {

    public ClusterView {
        final Map<FrameFault, Long> ordered = new EnumMap<>(FrameFault.class);
        ordered.putAll(drops);
        drops = Collections.unmodifiableMap(ordered);
    }

    /** The quorum decision on the current configuration. */
    public QuorumVerdict verdict() {
        return quorum.verdict();
    }

    /**
     * Whether the node is on a ring whose members have finished their synchronisation, so that messages are delivered.
     */
    public boolean isSynchronised() {
        return membership.state() == StateName.OPERATIONAL && verdict().state() != QuorumVerdict.State.PENDING;
    }

    /** Number of frames from outside that were dropped because of a fault. */
    public long droppedFrames() {
        return drops.values().stream().mapToLong(Long::longValue).sum();
    }
}
