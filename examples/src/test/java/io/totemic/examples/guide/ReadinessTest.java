/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.guide;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.ReadinessCheck;
import io.totemic.Replicas;
import io.totemic.Totemic;
import io.totemic.examples.Services;
import io.totemic.lock.LeaderElection;
import io.totemic.lock.Locks;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** What the guide says of readiness, for maps and lock tables. {@code GET /ready} asks the same replicas. */
final class ReadinessTest {

    private static final MapSettings<String, String> TEXTS = MapSettings.ofInMemory(String.class, String.class);
    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration FAIL_OVER = Duration.ofSeconds(30);

    /** Regression: a replica counted only from its join on, so a node was ready before it had any state. */
    @SimulatedTest(nodes = 3, seeds = 1, systemPerNode = true)
    void shouldWaitForWhatWasJustOpened(final SimulatedCluster cluster) {
        final Services<Totemic> all = new Services<>(cluster, SOON, totemic -> totemic);
        final List<Consumer<Totemic>> openings = List.of(
                totemic -> ReplicatedMap.open(totemic, "texts", TEXTS),
                totemic -> Locks.open(totemic, "orders"),
                totemic -> LeaderElection.open(totemic, "billing"));
        for (final Consumer<Totemic> open : openings) {
            IntStream.rangeClosed(1, 3).mapToObj(all::on).forEach(open);
            assertThat(all.on(1).replicas().areServing()).isFalse();
            cluster.runFor(SOON);
            assertThat(isReady(cluster, all.on(1))).isTrue();
        }

        cluster.partition(nodes(1), nodes(2, 3)).runFor(FAIL_OVER);

        assertThat(isReady(cluster, all.on(1))).isFalse();
        assertThat(all.on(1).replicas().status()).hasSize(3).noneMatch(Replicas.Status::isServing);
        assertThat(isReady(cluster, all.on(2))).isTrue();
    }

    private static boolean isReady(final SimulatedCluster cluster, final Totemic totemic) {
        return cluster.await(new ReadinessCheck(totemic.system().classicSystem()).get(), SOON);
    }
}
