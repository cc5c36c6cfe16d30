/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.maps;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.LinkConditions;
import java.time.Duration;
import org.junit.jupiter.api.Tag;

/** The last node receives a snapshot that takes 24 s. Meanwhile others are away for a moment, and miss a few writes. */
@Tag("full")
@Tag("virtual")
final class AbsenceDuringTransferTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration ABSENCE = Duration.ofMillis(1500);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(6);

    private Duration lastWrite = Duration.ZERO;
    private Duration longestPause = Duration.ZERO;

    private void writeDuringATransfer(final SimulatedCluster cluster) {
        final ServicePerNode<ReplicatedMap<String, String>> maps = cluster.openOnEach(
                node -> ReplicatedMap.open(node, "m", MapSettings.ofDurable(String.class, String.class)));
        final int last = cluster.all().size();
        cluster.start().await(maps.on(1).put("k", ""), MINUTE);
        cluster.leave(last).runFor(Duration.ofSeconds(3));
        for (int key = 0; key < 80; key++) {
            cluster.await(maps.on(1).put("key " + key, "x".repeat(102_400)), MINUTE);
        }
        cluster.degrade(cluster.all(), cluster.all(), LinkConditions.CALM.delaying(20_000_000, 5_000));
        lastWrite = cluster.now();
        cluster.every(Duration.ofMillis(50), () -> {
            final Duration pause = cluster.now().minus(lastWrite);
            longestPause = pause.compareTo(longestPause) > 0 ? pause : longestPause;
            final var _ = maps.on(1)
                    .put("k", "v")
                    .whenComplete((place, failure) -> lastWrite = failure == null ? cluster.now() : lastWrite);
        });
        cluster.start(last).runFor(Duration.ofSeconds(4));
    }

    /** From the sixth cut on, node 2 was lost too often, and returns only after a consensus timeout. */
    @SimulatedTest(
            nodes = 3,
            seeds = 1,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldServeAsSoonAsTheOtherCopyIsBack(final SimulatedCluster cluster) {
        writeDuringATransfer(cluster);
        for (int cut = 0; cut < 8; cut++) {
            if (cut == 5) {
                assertThat(longestPause).isLessThan(PAUSE_MAX);
            }
            cluster.partition(nodes(2), nodes(1, 3)).runFor(ABSENCE).join().runFor(Duration.ofMillis(9000 + 17 * cut));
        }
        assertThat(longestPause).isLessThan(Duration.ofSeconds(8));
    }

    @SimulatedTest(
            nodes = 5,
            seeds = 1,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldLetNobodyWaitForTheSnapshotOfAnotherNode(final SimulatedCluster cluster) {
        writeDuringATransfer(cluster);
        cluster.pause(2, ABSENCE)
                .runFor(Duration.ofSeconds(8))
                .pause(3, ABSENCE)
                .runFor(Duration.ofSeconds(10));
        assertThat(longestPause).isLessThan(PAUSE_MAX);
    }
}
