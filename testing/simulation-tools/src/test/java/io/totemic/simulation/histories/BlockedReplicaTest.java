/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.Entry;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The replicas of one node handle no messages, while the node stays on the ring. */
final class BlockedReplicaTest {
    private static final Duration LIMIT = Duration.ofSeconds(40);

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldCatchUpWhenItContinues(final SimulatedCluster cluster) {
        final ServicePerNode<ReplicatedMap<String, String>> maps = cluster.openOnEach(
                node -> ReplicatedMap.open(node, "orders", MapSettings.of(String.class, String.class)));
        cluster.start().await(maps.on(3).put("key", "old"), LIMIT);

        cluster.blockReplicas(3).await(maps.on(1).put("key", "new"), LIMIT);
        final CompletableFuture<Optional<Entry<String>>> read =
                maps.on(3).get("key").toCompletableFuture();
        cluster.runFor(Duration.ofSeconds(2));
        assertThat(read).isNotDone();

        assertThat(cluster.unblockReplicas(3).await(read, LIMIT).orElseThrow().value())
                .isEqualTo("new");
    }
}
