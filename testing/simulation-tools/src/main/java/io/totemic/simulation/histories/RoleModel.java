/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.roles.Redundancy;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** The redundancy of one {@link RoleHistory}, and which nodes are spares or keepers. */
record RoleModel(
        String name,
        List<String> workloads,
        int actives,
        int standbys,
        int maxActive,
        NodeSet spares,
        NodeSet keepers) {

    /** Longer than any takeover, so that a history can tell the two kinds of moves apart. */
    static final Duration REBALANCE_DELAY = Duration.ofSeconds(10);

    static RoleModel drawn(final SimulatedCluster cluster) {
        final SplittableRandom random = cluster.random();
        final NodeSet keepers = random.nextInt(3) == 0 ? KeeperNode.of(cluster) : NodeSet.EMPTY;
        final List<NodeId> others = cluster.all().minus(keepers).asList();
        final List<String> many = IntStream.range(0, random.nextInt(4, 13))
                .mapToObj(each -> "w" + each)
                .toList();
        final int max = random.nextInt(4) == 0 ? random.nextInt(1, 5) : Integer.MAX_VALUE;
        final NodeSet spare =
                SimulatedCluster.nodes(others.get(random.nextInt(others.size())).value());
        return switch (Math.floorMod(cluster.seed(), 4)) {
            case 0 -> new RoleModel("2N", List.of("all"), 1, 1, max, NodeSet.EMPTY, keepers);
            case 1 -> new RoleModel("N+M", many, 1, 1, max, spare, keepers);
            case 2 -> new RoleModel("N-way", many, 1, random.nextInt(1, 4), max, NodeSet.EMPTY, keepers);
            default -> new RoleModel("N-way active", many, random.nextInt(1, 4), 0, max, NodeSet.EMPTY, keepers);
        };
    }

    Redundancy redundancyOf(final NodeId node) {
        final Redundancy regular =
                Redundancy.of(actives, standbys).maxActive(maxActive).withRebalanceDelay(REBALANCE_DELAY);
        return spares.contains(node) ? regular.asSpare() : regular;
    }

    /** How many roles so many nodes can be active for. */
    long roomOn(final int nodes) {
        return Math.min((long) nodes * maxActive, (long) workloads.size() * Math.min(actives, nodes));
    }

    boolean isLimited() {
        return maxActive < Integer.MAX_VALUE;
    }
}
