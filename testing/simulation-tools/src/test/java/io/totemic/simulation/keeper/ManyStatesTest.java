/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.client.TotemicClient;
import io.totemic.lock.LeaderElection;
import io.totemic.map.SharedMap;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** The budget alone limits the number of states. */
@Tag("virtual")
final class ManyStatesTest {

    /** Room for the default lock table and 63 empty maps. */
    private static final long BUDGET = 4L << 20;

    private static final Duration SOON = Duration.ofSeconds(3);
    private static final Duration A_WHILE = Duration.ofSeconds(20);
    private static final String[] REFUSAL = {"which is new", "of 4 MiB", "totemic data destroy", "larger heap"};

    private static void start(final SimulatedCluster cluster) {
        cluster.openOnEach(node -> {
            NodeServices.of(node).budget().limitTo(BUDGET);
            return node;
        });
        cluster.start().awaitOneRing();
    }

    private static SharedMap<String, Long> tenant(final SimulatedCluster cluster, final int node, final int number) {
        return cluster.coordinator(node).map("tenant " + number, String.class, Long.class);
    }

    @SimulatedTest(seeds = 1)
    void shouldOpenMapsAsFarAsTheBudgetAllowsAndThenRefuseAtOnce(final SimulatedCluster cluster) {
        start(cluster);
        IntStream.of(1, 2, 3).forEach(cluster::coordinator);
        cluster.runFor(SOON);

        // All at once, so that the budget has heard of none of their replicas.
        final var writes = IntStream.range(0, 63)
                .mapToObj(number -> tenant(cluster, 1, number).put("k", 1L))
                .toList();
        assertThatThrownBy(() -> tenant(cluster, 1, 63)).hasMessageContainingAll(REFUSAL);
        writes.forEach(write -> cluster.await(write, A_WHILE));

        assertThatThrownBy(() -> tenant(cluster, 2, 63)).hasMessageContainingAll(REFUSAL);
        assertThat(IntStream.of(1, 2, 3))
                .allMatch(node -> cluster.coordinator(node).isReady());
        assertThat(LeaderElection.open(cluster.totemic(1), "although maps fill the budget"))
                .isNotNull();

        cluster.kill(1, 2, 3).start().awaitOneRing();
        final var reopened = IntStream.range(0, 63)
                .mapToObj(number -> tenant(cluster, 3, number))
                .toList();
        IntStream.of(1, 2).forEach(cluster::coordinator);
        reopened.forEach(map -> assertThat(cluster.await(map.get("k"), A_WHILE)).isPresent());

        cluster.await(reopened.get(0).destroy(), A_WHILE);
        cluster.await(reopened.get(1).destroy(), A_WHILE);
        cluster.runFor(SOON);
        cluster.await(tenant(cluster, 3, 63).put("k", 1L), A_WHILE);
    }

    @SimulatedTest(seeds = 1)
    void shouldGiveClientsTheSameRule(final SimulatedCluster cluster) {
        start(cluster.keepOn(1, 2, 3));
        final TotemicClient client = cluster.client(1, 2, 3).totemic();
        IntStream.range(0, 63)
                .mapToObj(number ->
                        client.map("tenant " + number, String.class, Long.class).get("k"))
                .toList()
                .forEach(read -> cluster.await(read, A_WHILE));

        assertThatThrownBy(() -> cluster.await(
                        client.map("more", String.class, Long.class).put("k", 1L), SOON))
                .hasMessageContaining("FULL")
                .hasMessageContainingAll(REFUSAL);
        cluster.runUntil(client.election("billing")::isLeader, A_WHILE);
    }
}
