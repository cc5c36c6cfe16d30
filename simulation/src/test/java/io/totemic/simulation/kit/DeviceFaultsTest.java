/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumStatus;
import io.totemic.simulation.NodeView;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Random faults of nodes, network and quorum device. {@code -Dtotemic.deviceSeeds} sets the number of seeds. */
final class DeviceFaultsTest {

    @ParameterizedTest
    @CsvSource({"2, votes, 1", "4, votes, 1", "3, timeout, 10000"})
    @Tag("full")
    @Tag("virtual")
    void shouldNeverHaveTwoQuorateParts(final int nodes, final String key, final String value) {
        check(Seeds.ofNodes(nodes)
                .totem("quorum.device." + key, value)
                .count(Integer.getInteger("totemic.deviceSeeds", 4)));
    }

    @Test
    void shouldReportTheSameDecisionsHoweverReportsAreBatched() {
        check(Seeds.ofNodes(4).totem("quorum.device.votes", "1").from(45).count(1));
    }

    @Test
    void shouldNotReviveTheVoteOfADaemonThatTheServerHasDropped() {
        check(Seeds.ofNodes(2).totem("quorum.device.votes", "1").from(336).count(1));
    }

    private static void check(final Seeds seeds) {
        seeds.check(cluster -> {
            final SimulatedQuorumDevice device = SimulatedQuorumDevice.of(cluster);
            cluster.start().awaitOneRing();
            for (int step = 0; step < 8; step++) {
                disturb(cluster, device);
                final int longestMs = cluster.random().nextInt(3) == 0 ? 15_000 : 1_500;
                final Duration end = cluster.now().plusMillis(cluster.random().nextInt(longestMs));
                while (cluster.now().compareTo(end) < 0) {
                    expectOneQuoratePart(cluster.runFor(Duration.ofMillis(20)));
                }
            }
            device.heal();
            cluster.heal().start().awaitOneRing(Duration.ofSeconds(90)).runFor(Duration.ofSeconds(1));
            assertThat(cluster.await(cluster.totemic(1).quorum().status(), Duration.ofSeconds(1))
                            .nodes())
                    .hasSize(cluster.all().size())
                    .allMatch(node -> node.flags().contains(QuorumStatus.Flag.DEVICE_CAST_VOTE));
        });
    }

    private static void disturb(final SimulatedCluster cluster, final SimulatedQuorumDevice device) {
        final int node = 1 + cluster.random().nextInt(cluster.all().size());
        final NodeSet part = cluster.all().size() < 4 ? nodes(node) : nodes(node, node % 4 + 1);
        switch (cluster.random().nextInt(9)) {
            case 0, 1, 2 -> cluster.partition(part, cluster.all().minus(part));
            case 3 -> cluster.join().start();
            case 4 -> cluster.kill(node);
            case 5 -> cluster.restart(node);
            case 6 -> device.disconnect(node);
            case 7 -> device.freeze(node);
            default -> device.heal();
        }
    }

    private static void expectOneQuoratePart(final SimulatedCluster cluster) {
        final List<NodeSet> quorate = cluster.up().asList().stream()
                .map(node -> cluster.view(node.value()))
                .filter(NodeView::isQuorate)
                .map(NodeView::members)
                .toList();
        if (quorate.stream()
                .anyMatch(
                        one -> quorate.stream().anyMatch(other -> one.and(other).isEmpty()))) {
            throw cluster.failure("two parts are quorate", null);
        }
    }
}
