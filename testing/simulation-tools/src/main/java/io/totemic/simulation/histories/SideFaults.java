/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.kit.SimulatedCluster;
import java.util.SplittableRandom;

/**
 * The faults that a {@link Variation} adds to those of a history: one of two links fails, and replicas are blocked.
 * Healing the cluster ends them.
 */
final class SideFaults {
    private static final long SALT = 0x3C6E_F372_FE94_F82BL;

    private final SimulatedCluster cluster;
    private final Variation variation;
    private final SplittableRandom random;

    /** For plain settings, which add no faults. */
    SideFaults(final SimulatedCluster cluster) {
        this(cluster, Variation.plain(cluster.all().size()));
    }

    SideFaults(final SimulatedCluster cluster, final Variation variation) {
        this.cluster = cluster;
        this.variation = variation;
        random = new SplittableRandom(cluster.seed() ^ SALT);
    }

    /** May begin or end a fault. */
    void step() {
        if (variation.links() != Variation.Links.ONE && random.nextInt(3) == 0) {
            mendLinks();
            cluster.cutLink(
                    random.nextInt(2), random.nextBoolean() ? cluster.all() : NodeSet.of(anyNode()), cluster.all());
        }
        if (variation.hasBlockedReplicas()) {
            cluster.all().forEach(node -> {
                if (random.nextInt(6) == 0) {
                    cluster.unblockReplicas(node.value());
                }
            });
            if (random.nextInt(3) == 0) {
                cluster.blockReplicas(anyNode().value());
            }
        }
    }

    /** Ends these faults, and no others. */
    void end() {
        if (variation.links() != Variation.Links.ONE) {
            mendLinks();
        }
        if (variation.hasBlockedReplicas()) {
            cluster.all().forEach(node -> cluster.unblockReplicas(node.value()));
        }
    }

    private void mendLinks() {
        cluster.mendLink(0, cluster.all(), cluster.all()).mendLink(1, cluster.all(), cluster.all());
    }

    private NodeId anyNode() {
        return cluster.all().asList().get(random.nextInt(cluster.all().size()));
    }
}
