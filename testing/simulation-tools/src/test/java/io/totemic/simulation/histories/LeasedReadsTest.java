/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.engine.MapType;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("virtual")
final class LeasedReadsTest {

    private static final MapSettings<String, Long> ORDERED = MapSettings.ofInMemory(String.class, Long.class);
    private static final MapSettings<String, Long> LEASED = ORDERED.withLeasedReads();
    private static final Duration A_WHILE = Duration.ofSeconds(15);
    private static final Duration SOON = Duration.ofMillis(500);

    private SimulatedCluster cluster;

    @SimulatedTest(seeds = 6)
    @Tag("full")
    @Tag("virtual")
    void shouldBeLinearizableUnderFaults(final SimulatedCluster simulated) {
        final LeasedReadHistory history = new LeasedReadHistory(simulated);

        assertThat(history.run()).isEmpty();
        assertThat(history.counts()).containsKeys("writes", "reads at once", "reads that waited");
    }

    @Test
    @Tag("full")
    void shouldBeLinearizableWithAllOperationsOfAMap() {
        Seeds.ofNodes(5).count(4).check(simulated -> {
            final List<String> mistakes = new SharedMapHistory(simulated, false)
                    .run(
                            LEASED.durable(),
                            maps -> new CarefulFaults(simulated, node -> true, 3_000).inject(A_WHILE, () -> {}));
            assertThat(mistakes).isEmpty();
        });
    }

    @SimulatedTest(seeds = 2)
    void shouldReadWithoutTheNetworkUntilTheLeaseEnds(final SimulatedCluster simulated) {
        final ReplicatedMap<String, Long> map = open(simulated, node -> LEASED);

        cluster.partition(SimulatedCluster.nodes(1, 2));

        assertThat(cluster.await(map.read(), Duration.ofMillis(10)).size()).isEqualTo(1);
        assertThat(map.read()).isCompleted();
        cluster.pause(3, A_WHILE).runFor(Duration.ofSeconds(1));
        assertThat(map.read()).isNotDone();
    }

    @SimulatedTest(seeds = 2)
    void shouldOrderReadsWhileOneNodeIsNotSetToLeases(final SimulatedCluster simulated) {
        assertOrdered(open(simulated, node -> node == 1 ? ORDERED : LEASED));
    }

    @SimulatedTest(seeds = 2)
    void shouldNeedNoMessageAfterSafeMessagesOfAnotherGroup(final SimulatedCluster simulated) {
        final PerNode<ReplicatedMap.Command<String, Long>> others =
                simulated.spawnOnEach("other", node -> ReplicatedMap.create(node, "other", ORDERED));
        final ReplicatedMap<String, Long> map = open(simulated, node -> LEASED);
        cluster.await(map.read(), SOON);
        cluster.await(MapType.handleOf(others.on(1)).put("b", 2L), SOON);

        cluster.runFor(SOON).partition(SimulatedCluster.nodes(1, 2));

        assertThat(cluster.await(map.read(), Duration.ofMillis(10)).size()).isEqualTo(1);
    }

    @SimulatedTest(seeds = 2)
    void shouldRefuseReadsOnceItIsClosed(final SimulatedCluster simulated) {
        final ReplicatedMap<String, Long> map = open(simulated, node -> LEASED);
        cluster.await(map.read(), SOON);

        map.close();

        assertThat(map.read()).isCompletedExceptionally();
    }

    @SimulatedTest(seeds = 4)
    @Tag("full")
    @Tag("virtual")
    void shouldNotLetAnUpdateOvertakeAWrite(final SimulatedCluster simulated) {
        final ReplicatedMap<String, Long> map = open(simulated, node -> LEASED);

        map.put("b", 5L);

        assertThat(cluster.await(map.update("b", before -> before.orElseThrow() + 1), SOON)
                        .value())
                .isEqualTo(6);
    }

    private void assertOrdered(final ReplicatedMap<String, Long> map) {
        assertThat(cluster.await(map.read(), SOON).size()).isEqualTo(1);
        cluster.partition(SimulatedCluster.nodes(1, 2));
        final CompletionStage<?> read = map.read();
        cluster.runFor(SOON);
        assertThat(read).isNotDone();
    }

    /** The map on node 3, with one entry. */
    private ReplicatedMap<String, Long> open(
            final SimulatedCluster simulated, final IntFunction<MapSettings<String, Long>> settings) {
        cluster = simulated;
        final PerNode<ReplicatedMap.Command<String, Long>> maps = cluster.spawnOnEach(
                "map",
                node -> ReplicatedMap.create(
                        node, "it", settings.apply(node.self().value())));
        cluster.start().awaitOneRing();
        final ReplicatedMap<String, Long> map = MapType.handleOf(maps.on(3));
        cluster.await(map.put("a", 1L), A_WHILE);
        cluster.runFor(SOON);
        return map;
    }
}
