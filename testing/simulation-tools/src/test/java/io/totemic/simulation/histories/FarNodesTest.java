/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.LinkConditions;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;

/** Rare calls to a durable map, while some nodes are 40 ms away. */
@SuppressWarnings("FutureReturnValueIgnored") // the callbacks only repeat a call
final class FarNodesTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration FAR = Duration.ofMillis(40);
    private static final Duration NEAR = Duration.ofNanos(500_000);

    /** A round trip between near nodes, and the longest sync of the simulator. */
    private static final Duration NEAR_CALL = Duration.ofMillis(4);

    private SimulatedCluster cluster;
    private ServicePerNode<ReplicatedMap<String, Long>> maps;
    private boolean isWriting = true;

    /** The last node is far from all others. */
    private void open(final SimulatedCluster simulated, final Duration amongOthers) {
        cluster = simulated;
        final NodeSet last = SimulatedCluster.nodes(cluster.all().size());
        cluster.degrade(cluster.all(), cluster.all(), roundTrip(amongOthers))
                .degrade(last, cluster.all(), roundTrip(FAR))
                .degrade(cluster.all(), last, roundTrip(FAR));
        maps = cluster.openOnEach(
                node -> ReplicatedMap.open(node, "m", MapSettings.ofDurable(String.class, Long.class)));
        cluster.start().await(maps.on(1).put("k", 0L), MINUTE);
    }

    private static LinkConditions roundTrip(final Duration time) {
        return LinkConditions.CALM.delaying(time.toNanos() / 2, 5_000);
    }

    private Duration slowestOfRare(final Duration pause, final Supplier<CompletionStage<?>> call) {
        Duration slowest = Duration.ZERO;
        for (int i = 0; i < 3; i++) {
            final Duration began = cluster.runFor(pause.plusMillis(37L * i)).now();
            cluster.await(call.get(), MINUTE);
            slowest = Collections.max(List.of(slowest, cluster.now().minus(began)));
        }
        return slowest;
    }

    private void expectRareCallsOnNode2(final Duration pause, final Duration limit) {
        cluster.runFor(Duration.ofSeconds(3));
        assertThat(slowestOfRare(pause, () -> maps.on(2).put("k", 1L))).isLessThan(limit);
        assertThat(slowestOfRare(pause, () -> maps.on(2).get("k"))).isLessThan(limit);
    }

    @SimulatedTest(
            seeds = 2,
            totem = {"token: 3000", "totemic.silence: 900"})
    @Tag("full")
    @Tag("virtual")
    void shouldTakeOneRoundTripIfAllAreFarApart(final SimulatedCluster simulated) {
        open(simulated, FAR);

        expectRareCallsOnNode2(Duration.ofSeconds(1), FAR.plus(NEAR_CALL));
    }

    @SimulatedTest(
            nodes = 5,
            seeds = 1,
            totem = {"token: 3000", "totemic.silence: 900"})
    @Tag("full")
    @Tag("virtual")
    void shouldTakeAtMostTwoRoundTripsOnFiveNodes(final SimulatedCluster simulated) {
        open(simulated, FAR);

        expectRareCallsOnNode2(Duration.ofSeconds(1), FAR.multipliedBy(2));
    }

    @SimulatedTest(seeds = 2, totem = "token: 3000")
    @Tag("full")
    @Tag("virtual")
    void shouldNotWaitForAFarNodeHoweverLongThePause(final SimulatedCluster simulated) {
        open(simulated, NEAR);

        expectRareCallsOnNode2(Duration.ofSeconds(10), NEAR_CALL);
    }

    @SimulatedTest(
            seeds = 3,
            totem = {"token: 3000", "totemic.silence: 900"})
    @Tag("full")
    @Tag("virtual")
    void shouldNotWaitForAFarNodeThatWritesAllTheTime(final SimulatedCluster simulated) {
        open(simulated, NEAR);
        writeOn(3);

        expectRareCallsOnNode2(Duration.ofMillis(400), NEAR_CALL.multipliedBy(2));
        isWriting = false;
    }

    private void writeOn(final int node) {
        maps.on(node).put("far", 1L).thenRun(() -> {
            if (isWriting) {
                writeOn(node);
            }
        });
    }

    @SimulatedTest(seeds = 1, totem = "token: 3000")
    @Tag("full")
    @Tag("virtual")
    void shouldSendNoMoreWhileIdleThanARingWithoutASequencer(final SimulatedCluster simulated) {
        cluster = simulated;
        final long without = idleFrames(cluster.start().awaitOneRing());
        cluster.all().forEach(node -> cluster.coordinator(node.value()).map("m", String.class, Long.class));
        cluster.await(cluster.coordinator(1).map("m", String.class, Long.class).put("k", 1L), MINUTE);

        assertThat(idleFrames(cluster)).isLessThanOrEqualTo(without * 11 / 10);
    }

    private static long idleFrames(final SimulatedCluster cluster) {
        final long before = cluster.runFor(Duration.ofSeconds(10)).carriedFrames();
        return cluster.runFor(Duration.ofSeconds(10)).carriedFrames() - before;
    }

    @SimulatedTest(seeds = 2, totem = "token: 3000")
    void shouldSoonRepeatARareCallThatWasLost(final SimulatedCluster simulated) {
        open(simulated, NEAR);
        cluster.runFor(Duration.ofSeconds(5)).cut(SimulatedCluster.nodes(2), SimulatedCluster.nodes(1));
        final CompletionStage<?> put = maps.on(2).put("k", 1L);
        cluster.runFor(Duration.ofMillis(1)).mend(SimulatedCluster.nodes(2), SimulatedCluster.nodes(1));

        assertThat(cluster.await(put, FAR.multipliedBy(6))).isNotNull();
    }
}
