/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;

/** A second fault hits while the ring is being formed after a first one, several times. Only safety is demanded. */
final class Aftershocks implements Episode {
    private static final int SHOCKS = 4;
    private static final Duration BETWEEN_MAX = Duration.ofMillis(1_500);

    /** From the first JOIN until the replicas serve, the token goes round about so often. */
    private static final int ROTATIONS_OF_A_FORMATION = 12;

    @Override
    public void play(final Cast cast) {
        final Stage stage = cast.stage();
        final SimulatedCluster cluster = stage.cluster();
        final NodeSet nodes = stage.hosts().nodes();
        final Duration formation = Hosts.HOP.multipliedBy((long) nodes.size() * ROTATIONS_OF_A_FORMATION);
        for (int shock = 0; shock < SHOCKS; shock++) {
            final NodeId first = stage.anyOf(nodes);
            final NodeId second = stage.anyOf(nodes.minus(first));
            // The frames that only some members have make the recovery longer.
            cluster.cut(NodeSet.of(first), NodeSet.of(second)).runFor(stage.upTo(formation.dividedBy(4)));
            cluster.mend(NodeSet.of(first), NodeSet.of(second)).kill(first.value());
            stage.runFor(stage.upTo(formation));
            stage.findings().tell("node " + first + " was killed, and now " + hit(stage, second));
            stage.runFor(stage.upTo(BETWEEN_MAX));
            stage.hosts().heal();
            stage.hosts().start(nodes);
            stage.runFor(stage.upTo(BETWEEN_MAX));
        }
    }

    private static String hit(final Stage stage, final NodeId node) {
        final SimulatedCluster cluster = stage.cluster();
        return switch (stage.random().nextInt(4)) {
            case 0 -> {
                cluster.partition(cluster.all().minus(node));
                yield "node " + node + " is cut off";
            }
            case 1 -> {
                stage.hosts().pause(node, stage.upTo(BETWEEN_MAX));
                yield "node " + node + " pauses";
            }
            default -> {
                cluster.kill(node.value());
                yield "node " + node + " is killed";
            }
        };
    }
}
