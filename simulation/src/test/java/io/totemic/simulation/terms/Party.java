/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.terms;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;

import io.totemic.TotemicNode;
import io.totemic.client.Coordinator;
import io.totemic.simulation.kit.BlockingCode;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** A process of an application: one of three nodes, or a client of three keepers. */
record Party(SimulatedCluster cluster, int node, SimulatedClient client) {

    static final Duration MINUTE = Duration.ofMinutes(1);

    /** Three nodes with the timeouts of the builder. */
    static final Seeds THREE_NODES = Seeds.ofNodes(3)
            .totem("token", "3000")
            .totem("totemic.silence", "900")
            .count(1);

    enum Kind {
        NODE,
        CLIENT;

        void start(final SimulatedCluster cluster) {
            if (this == CLIENT) {
                cluster.keepOn(1, 2, 3);
            }
            cluster.start().awaitOneRing();
        }

        Party on(final SimulatedCluster cluster, final int node) {
            return new Party(cluster, node, this == CLIENT ? cluster.client(node) : null);
        }
    }

    Coordinator coordinator() {
        return client == null ? cluster.coordinator(node) : client.totemic();
    }

    TotemicNode totemic() {
        return cluster.totemic(node);
    }

    CompletionStage<?> thread(final BlockingCode code) {
        return client == null ? cluster.startThread(node, "work", code) : client.startThread("work", code);
    }

    void cutOff() {
        if (client == null) {
            cluster.partition(nodes(node), nodes(node % 3 + 1, (node + 1) % 3 + 1));
        } else {
            client.cutOff();
        }
    }

    void heal() {
        if (client == null) {
            cluster.heal();
        } else {
            client.heal();
        }
    }

    void pause(final Duration duration) {
        if (client == null) {
            cluster.pause(node, duration);
        } else {
            client.pause(duration);
        }
    }

    void kill() {
        if (client == null) {
            cluster.kill(node);
        } else {
            client.kill();
        }
    }

    /** Longer than it takes the others to go on without this process, and shorter than the timeout of a call. */
    Duration absence() {
        return Duration.ofSeconds(client == null ? 4 : 20);
    }
}
