/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.protocol.NodeId;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.PreviousRelease;
import io.totemic.spi.NodeServices;
import io.totemic.spi.ReplicaRegistry;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.SortedMap;

/** Varies how replicas catch up, and counts it. */
final class CatchUps {

    private static final int LONG_CHUNK_BYTES = 1024;

    /** One history in this many has a node of the previous release. */
    private static final int MIXED_BUILDS = 4;

    private final Set<ReplicaRegistry.CaughtUp> counted = Collections.newSetFromMap(new IdentityHashMap<>());
    private final SimulatedCluster cluster;
    private final String group;
    private final SortedMap<String, Long> counts;

    CatchUps(final SimulatedCluster cluster, final String group, final SortedMap<String, Long> counts) {
        this.cluster = cluster;
        this.group = group;
        this.counts = counts;
    }

    /** Short chunks split a small snapshot. Long ones make the tail long enough for most absences. */
    static int chunkBytes(final SimulatedCluster cluster, final int shortBytes) {
        return cluster.seed() % 2 == 0 ? shortBytes : LONG_CHUNK_BYTES;
    }

    /** Call it before the nodes start. */
    void mixBuilds() {
        if (cluster.random().nextInt(MIXED_BUILDS) == 0) {
            cluster.act(new Action.Build(
                    NodeId.of(1 + cluster.random().nextInt(cluster.all().size())), PreviousRelease.LEVEL));
            counts.put("mixed builds", 1L);
        }
    }

    void onServing(final NodeId node) {
        if (cluster.view(node.value()).isUp()) {
            NodeServices.of(cluster.totemic(node.value()))
                    .registry()
                    .lastCatchUp(group)
                    .filter(counted::add)
                    .ifPresent(how -> counts.merge(
                            how.isSnapshot() ? "caught up by a snapshot" : "caught up by a tail", 1L, Long::sum));
        }
    }
}
