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

/** The last node receives a snapshot of 8 MiB. Meanwhile nodes are away for a moment, and miss a few writes. */
@Tag("full")
@Tag("virtual")
final class AbsenceDuringTransferTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration ABSENCE = Duration.ofMillis(1500);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(6);

    private static final LinkConditions DISTANT = LinkConditions.CALM.delaying(20_000_000, 5_000);

    /** The snapshot takes about 35 s at this rate. */
    private static final long SLOW_BYTES_PER_S = 300_000;

    private ServicePerNode<ReplicatedMap<String, String>> maps;
    private Duration lastWrite = Duration.ZERO;
    private Duration longestPause = Duration.ZERO;

    private void writeDuringATransfer(final SimulatedCluster cluster, final long bytesPerSecond) {
        maps = cluster.openOnEach(
                node -> ReplicatedMap.open(node, "m", MapSettings.ofDurable(String.class, String.class)));
        final int last = cluster.all().size();
        cluster.start().await(maps.on(1).put("k", ""), MINUTE);
        cluster.leave(last).runFor(Duration.ofSeconds(3));
        for (int key = 0; key < 80; key++) {
            cluster.await(maps.on(1).put("key " + key, "x".repeat(102_400)), MINUTE);
        }
        cluster.degrade(cluster.all(), cluster.all(), DISTANT);
        cluster.degrade(cluster.all(), nodes(last), DISTANT.limitedTo(bytesPerSecond));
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

    @SimulatedTest(
            nodes = 3,
            seeds = 1,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldServeAsSoonAsTheOtherCopyIsBack(final SimulatedCluster cluster) {
        writeDuringATransfer(cluster, SLOW_BYTES_PER_S);
        for (int cut = 0; cut < 8; cut++) {
            cluster.partition(nodes(2), nodes(1, 3)).runFor(ABSENCE).join().runFor(Duration.ofMillis(9000 + 17 * cut));
        }
        assertThat(longestPause).isLessThan(PAUSE_MAX);
    }

    @SimulatedTest(
            nodes = 5,
            seeds = 1,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldLetNobodyWaitForTheSnapshotOfAnotherNode(final SimulatedCluster cluster) {
        writeDuringATransfer(cluster, SLOW_BYTES_PER_S);
        cluster.pause(2, ABSENCE)
                .runFor(Duration.ofSeconds(8))
                .pause(3, ABSENCE)
                .runFor(Duration.ofSeconds(10));
        assertThat(longestPause).isLessThan(PAUSE_MAX);
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 1,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldNotWaitForRoundTrips(final SimulatedCluster cluster) {
        writeDuringATransfer(cluster, 0);

        assertThat(maps.on(3).local().isServing()).isTrue();
    }

    @SimulatedTest(
            nodes = 5,
            seeds = 1,
            totem = {"token: 3000", "token_coefficient: 650", "totemic.silence: 900"})
    void shouldEndATransferThatTakesLongerThanAnyRingLasts(final SimulatedCluster cluster) {
        writeDuringATransfer(cluster, SLOW_BYTES_PER_S);

        for (int turn = 0; turn < 3; turn++) {
            assertThat(maps.on(5).local().isServing()).isFalse();
            cluster.kill(4).runFor(Duration.ofSeconds(2)).start(4).runFor(Duration.ofSeconds(4));
            cluster.pause(5, ABSENCE).runFor(Duration.ofSeconds(8));
        }

        assertThat(maps.on(5).local().isServing()).isTrue();
        assertThat(maps.on(5).local().get("key 79").orElseThrow().value()).isEqualTo("x".repeat(102_400));
        assertThat(longestPause).isLessThan(PAUSE_MAX);
    }
}
