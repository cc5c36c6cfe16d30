/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.ClusterView;
import io.totemic.Keys;
import io.totemic.Quorum;
import io.totemic.Replicas;
import io.totemic.config.NodeConfig;
import io.totemic.journal.NodeJournal;
import io.totemic.protocol.Level;
import io.totemic.protocol.MembershipStatus;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumExplanation;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;
import io.totemic.protocol.RingLevels;
import io.totemic.protocol.StateName;
import io.totemic.protocol.TrackerStatus;
import io.totemic.protocol.codec.FrameFault;
import io.totemic.protocol.group.CpgCounters;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** What node 1 of a cluster of two knows. */
public final class PlayedNode {

    private PlayedNode() {}

    /** Its view of a quorate ring. */
    public static ClusterView view() {
        final List<NodeConfig> nodes = List.of(node(1), node(2));
        final NodeSet members = NodeSet.of(NodeId.of(1), NodeId.of(2));
        final RingId ring = new RingId(NodeId.of(1), 0x1f);
        return new ClusterView(
                nodes.get(0),
                nodes,
                new MembershipStatus(
                        StateName.OPERATIONAL,
                        ring,
                        ring,
                        members,
                        1,
                        1,
                        List.of(),
                        List.of(),
                        RingLevels.beforeFirstRing(Level.CURRENT),
                        List.of()),
                new QuorumStatus(
                        new QuorumVerdict(QuorumVerdict.State.QUORATE, 2, 2, 2),
                        ring,
                        members,
                        QuorumExplanation.uncounted(QuorumExplanation.Rule.NOTHING_COUNTED),
                        List.of(),
                        Set.of()),
                new TrackerStatus(0, 0, 0, 0, 0, 0, 0, new TreeMap<>()),
                Map.of(FrameFault.TAG, 3L),
                2);
    }

    private static NodeConfig node(final int id) {
        return new NodeConfig(NodeId.of(id), "db" + id, List.of("127.0.0." + id), 0, 1);
    }

    /** A node without groups and without a journal. */
    static NodeParts parts(
            final Supplier<CompletionStage<ClusterView>> views,
            final Quorum quorum,
            final Keys keys,
            final Replicas replicas) {
        return new NodeParts(
                views,
                () -> CompletableFuture.completedFuture(Collections.emptySortedMap()),
                () -> CompletableFuture.completedFuture(new CpgCounters(0, 0, 0, false, 0, 0, 0, 0)),
                () -> CompletableFuture.completedFuture(Optional.empty()),
                quorum,
                keys,
                replicas,
                new NodeJournal());
    }
}
