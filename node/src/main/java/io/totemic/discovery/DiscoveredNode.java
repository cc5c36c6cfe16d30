/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.discovery;

import io.totemic.discovery.core.ClusterState;
import io.totemic.discovery.core.ListedNode;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.ReloadResult;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;

/** The node whose nodelist comes from DNS. */
public interface DiscoveredNode {

    /** Which of these nodes it is; empty if it is none of them. */
    Optional<NodeId> selfIn(SortedMap<NodeId, String> nodes);

    /** Whether it has been in a quorate ring before, and remembers the nodes of that. Reads from disk. */
    boolean knowsCluster(NodeId self);

    /** Starts it. Completes when it has started, exceptionally if it cannot. */
    CompletionStage<?> start(NodeId self, SortedMap<NodeId, ListedNode> nodes);

    /** The state of its cluster. */
    CompletionStage<ClusterState> state();

    /** Changes the nodelist of this node alone, if it is still the one in {@code from}. */
    void changeAlone(ClusterState from, SortedMap<NodeId, ListedNode> nodes);

    /** Proposes the nodelist to all members. */
    CompletionStage<ReloadResult> propose(SortedMap<NodeId, ListedNode> nodes);
}
