/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.locks;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.protocol.NodeId;
import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.DrivenSimulation;
import io.totemic.simulation.kit.SeedRun;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An operator changes {@code token} by restarting one node after the other, and is halfway through. */
@Tag("full")
@Tag("virtual")
final class UnequalTimeoutsTest {
    private static final Duration A_WHILE = Duration.ofMinutes(2);

    @ParameterizedTest
    @CsvSource({"30000, 3000", "3000, 30000", "1000, 10000", "5000, 3000"})
    void shouldKeepAnIdleRingWhicheverNodeHoldsTheToken(final String tokenOfFirst, final String tokenOfOthers) {
        try (DrivenSimulation simulation = new DrivenSimulation()) {
            final SimulatedCluster cluster = new SeedRun(simulation, 1, settings(tokenOfOthers)).cluster();
            cluster.host(1).edit(settings(tokenOfFirst).cluster());
            final var maps = cluster.openOnEach(
                    node -> ReplicatedMap.open(node, "orders", MapSettings.ofInMemory(String.class, String.class)));
            final var ring = cluster.start().awaitOneRing().view(1).ringId();

            for (final NodeId writer : cluster.all()) {
                cluster.await(maps.on(writer.value()).put("key", "value"), A_WHILE);
                cluster.runFor(A_WHILE);
            }

            assertThat(cluster.view(1).ringId()).isEqualTo(ring);
        }
    }

    private static ClusterSettings settings(final String token) {
        return new ClusterSettings(3, new TreeMap<>(Map.of("token", token)), false);
    }
}
