/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.client.Coordinator;
import io.totemic.simulation.schedule.Action;
import java.time.Duration;
import java.util.function.BiConsumer;

/** The two kinds of coordinator for which a rule must hold alike. Both run beside node 1 of three keepers. */
enum Subject {
    NODE,
    CLIENT;

    static final Duration MINUTE = Duration.ofMinutes(1);

    void check(final BiConsumer<SimulatedCluster, Coordinator> test) {
        Seeds.ofNodes(3).totem("totemic.silence", "900").count(1).check(cluster -> {
            if (this == CLIENT) {
                cluster.keepOn(1, 2, 3);
            }
            cluster.start().awaitOneRing();
            test.accept(
                    cluster,
                    this == NODE ? cluster.coordinator(1) : cluster.client(1).totemic());
        });
    }

    /** Another node or client, which outlives the first. */
    Coordinator other(final SimulatedCluster cluster) {
        return this == NODE ? cluster.coordinator(2) : cluster.client(2).totemic();
    }

    static void slowDisks(final SimulatedCluster cluster, final Duration sync) {
        cluster.all().forEach(node -> cluster.act(new Action.SlowDisk(node, sync.toNanos())));
    }
}
