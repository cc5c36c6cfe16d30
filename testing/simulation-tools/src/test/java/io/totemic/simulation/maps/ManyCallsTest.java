/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.maps;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.engine.MapType;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Calls of a map that overlap, and so share messages and timers. */
final class ManyCallsTest {

    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final Duration A_WHILE = Duration.ofSeconds(15);
    private static final int CALLS = 60;

    private static ReplicatedMap<String, String> open(final SimulatedCluster cluster) {
        final MapSettings<String, String> settings =
                MapSettings.ofInMemory(String.class, String.class).withTimeout(PATIENCE);
        final PerNode<ReplicatedMap.Command<String, String>> maps =
                cluster.spawnOnEach("map", node -> ReplicatedMap.create(node, "it", settings));
        cluster.start().awaitOneRing().runFor(PATIENCE);
        return MapType.handleOf(maps.on(1));
    }

    @SimulatedTest(seeds = 3)
    void shouldGiveEachCallItsOwnPatience(final SimulatedCluster cluster) {
        final ReplicatedMap<String, String> map = open(cluster);
        cluster.crash(2, 3);
        final List<Duration> waited = new ArrayList<>();

        for (int i = 0; i < CALLS; i++) {
            final Duration called = cluster.now();
            final CompletionStage<?> call = i % 2 == 0 ? map.put("a", "b") : map.get("a");
            call.whenComplete((answer, failure) -> waited.add(cluster.now().minus(called)));
            cluster.runFor(Duration.ofMillis(i % 10 == 0 ? 900 : 2));
        }
        cluster.runFor(A_WHILE);

        assertThat(waited)
                .hasSize(CALLS)
                .allSatisfy(each -> assertThat(each).isBetween(PATIENCE, PATIENCE.plusMillis(50)));
    }

    @SimulatedTest(seeds = 3)
    void shouldShowAWriteLocallyBeforeItIsAnswered(final SimulatedCluster cluster) {
        final ReplicatedMap<String, String> map = open(cluster);
        final List<Boolean> shown = new ArrayList<>();

        for (int i = 0; i < CALLS; i++) {
            final String key = "key-" + i;
            map.put(key, "b")
                    .thenAccept(version -> shown.add(map.local().get(key).isPresent()));
        }
        cluster.runFor(PATIENCE);

        assertThat(shown).hasSize(CALLS).containsOnly(true);
    }
}
