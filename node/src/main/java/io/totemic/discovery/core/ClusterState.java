/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.discovery.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict;
import java.util.SortedMap;

/**
 * What a running node knows of its cluster.
 *
 * @param configured the nodelist in force on this node
 * @param members members of its ring; all are in the nodelist
 * @param quorum whether the ring is quorate; pending while a ring is formed
 * @param isAgreed whether the settings in force were agreed with other nodes, and not chosen by this node alone
 */
public record ClusterState(
        SortedMap<NodeId, ListedNode> configured, NodeSet members, QuorumVerdict.State quorum, boolean isAgreed) {

    boolean isQuorate() {
        return quorum == QuorumVerdict.State.QUORATE;
    }
}
