/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.BadPorts;
import io.totemic.simulation.schedule.LinkConditions;
import io.totemic.simulation.schedule.PortConditions;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A fixed scenario: node 1 has a congested port, and what node 2 sends is 200 ms late. The three healthy nodes must
 * stay together and serve. No fault is drawn, so the seed decides only the timing.
 */
@Tag("full")
@Tag("virtual")
final class TwoSickOfFiveTest {

    private static final NodeSet HEALTHY = SimulatedCluster.nodes(3, 4, 5);
    private static final List<PortConditions> PORTS = List.of(
            PortConditions.packetLimit(10_250, 9),
            PortConditions.slow(72, 107 * 1024).filledTo(110));

    /** The history {@code sick} allows 3 s for a late node, and twice as long for a congested one. */
    private static final Duration GAP_MAX = Duration.ofSeconds(9);

    private final Set<String> violations = new TreeSet<>();
    private SimulatedCluster cluster;
    private Duration written;

    /** Regression: the port dropped the frames of one sender, which was excluded as the higher end of that path. */
    @ParameterizedTest
    @ValueSource(longs = {2, 4, 11})
    void shouldKeepTheHealthyNodesTogether(final long seed) {
        Seeds.ofNodes(5)
                .from(seed)
                .count(1)
                .totem("token", "3000")
                .totem("token_coefficient", "650")
                .totem("totemic.silence", "900")
                .totem("netmtu", BadPorts.LONG_FRAMES)
                .check(fresh -> {
                    cluster = fresh;
                    run();
                });
        assertThat(violations).isEmpty();
    }

    private void run() {
        final var maps =
                cluster.openOnEach(node -> ReplicatedMap.open(node, "m", MapSettings.of(String.class, String.class)));
        cluster.start().awaitOneRing().await(maps.on(3).put("k", ""), Duration.ofMinutes(1));
        written = cluster.runFor(Duration.ofSeconds(7)).now();
        repeat(Duration.ofMillis(400), () -> maps.on(3).put("k", "").thenRun(() -> written = cluster.now()));
        repeat(Duration.ofSeconds(3), () -> maps.on(5).put("long", "x".repeat(100_000)));
        cluster.every(Duration.ofMillis(100), this::check)
                .congest(1, PORTS.get(Math.floorMod(cluster.seed(), PORTS.size())))
                .degrade(
                        SimulatedCluster.nodes(2),
                        SimulatedCluster.nodes(1, 3, 4, 5),
                        LinkConditions.CALM.delaying(200_000_000, 500_000))
                .runFor(Duration.ofSeconds(25));
    }

    /** Makes the next call only when the last one is answered. */
    private void repeat(final Duration interval, final Supplier<CompletionStage<?>> call) {
        final AtomicReference<CompletionStage<?>> last = new AtomicReference<>(CompletableFuture.completedFuture(null));
        cluster.every(interval, () -> {
            if (last.get().toCompletableFuture().isDone()) {
                last.set(call.get());
            }
        });
    }

    private void check() {
        if (cluster.now().minus(written).compareTo(GAP_MAX) > 0) {
            violations.add("Majority: no write for " + GAP_MAX + " with seed " + cluster.seed());
        }
        if (HEALTHY.asList().stream()
                .anyMatch(node -> !HEALTHY.isSubsetOf(cluster.view(node.value()).members()))) {
            violations.add("Majority: the healthy nodes have parted with seed " + cluster.seed());
        }
    }
}
