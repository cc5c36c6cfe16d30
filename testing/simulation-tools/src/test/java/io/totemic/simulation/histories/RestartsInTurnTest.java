/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.config.ClusterConfig;
import io.totemic.protocol.ReloadResult;
import io.totemic.simulation.histories.Replacement.Options;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** What docs/operate/replacing.md says of playbooks that change between three nodes and two with {@code two_node}. */
@Tag("full")
@Tag("virtual")
final class RestartsInTurnTest {
    private static final Duration A_WHILE = Duration.ofSeconds(15);

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldLoseQuorumWhileTheSecondOfTwoSurvivorsRestarts(final SimulatedCluster cluster) {
        loseTheThird(cluster);

        restartInTurn(cluster);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldLoseQuorumWhileTheSecondOfTwoRestartsForAThird(final SimulatedCluster cluster) {
        distribute(cluster, 1, 2);
        cluster.start(1, 2).runFor(A_WHILE);
        distribute(cluster, 1, 2, 3);
        cluster.start(3).runFor(A_WHILE);

        restartInTurn(cluster);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldKeepQuorumIfAReloadComesFirst(final SimulatedCluster cluster) {
        loseTheThird(cluster);
        reload(cluster);
        shouldBearRestarts(cluster);

        distribute(cluster, 1, 2, 3);
        reload(cluster);
        cluster.start(3).runFor(A_WHILE);
        shouldBearRestarts(cluster);
    }

    private static void loseTheThird(final SimulatedCluster cluster) {
        distribute(cluster, 1, 2, 3);
        cluster.start(1, 2, 3).runFor(A_WHILE);
        cluster.kill(3).runFor(A_WHILE);
        distribute(cluster, 1, 2);
    }

    private static void restartInTurn(final SimulatedCluster cluster) {
        cluster.leave(1).runFor(A_WHILE).start(1).runFor(A_WHILE);
        cluster.leave(2).runFor(A_WHILE).expectNotQuorate(1);
        cluster.start(2).runFor(A_WHILE).expectQuorate(1, 2);
    }

    private static void shouldBearRestarts(final SimulatedCluster cluster) {
        cluster.leave(1).runFor(A_WHILE).expectQuorate(2).start(1).runFor(A_WHILE);
        cluster.leave(2).runFor(A_WHILE).expectQuorate(1).start(2).runFor(A_WHILE);
    }

    private static void reload(final SimulatedCluster cluster) {
        assertThat(cluster.await(NodeServices.of(cluster.totemic(1)).reload(), A_WHILE))
                .isInstanceOf(ReloadResult.Made.class);
        // The nodes store the new votes before they count by them.
        cluster.runFor(Duration.ofSeconds(1));
    }

    private static void distribute(final SimulatedCluster cluster, final Integer... nodes) {
        final ClusterConfig config = Replacement.fileOf(List.of(nodes))
                .config(Variation.plain(cluster.all().size()), Options.TWO_NODE.linesFor(nodes.length));
        List.of(nodes).forEach(node -> cluster.host(node).edit(config));
    }
}
