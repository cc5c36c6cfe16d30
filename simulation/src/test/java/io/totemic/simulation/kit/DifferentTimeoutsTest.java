/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;

import io.totemic.protocol.NodeSet;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.schedule.FaultProfile;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;

/**
 * Nodes whose token timeouts differ, because they have not changed at the same time. The checkers require that a node
 * that is cut off loses its quorum lease before the others have quorum without it.
 */
@Tag("full")
@Tag("virtual")
final class DifferentTimeoutsTest {

    private static final List<Integer> TOKENS_MS = List.of(300, 1_000, 5_000);
    private static final List<FaultProfile> FAULTS =
            List.of(FaultProfile.PARTITIONS, FaultProfile.CRASHES, FaultProfile.PAUSES, FaultProfile.LINKS);

    @SimulatedTest(nodes = 3, seeds = 30)
    void shouldNeverHoldTheLeaseInTwoParts(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        for (int round = 0; round < 4; round++) {
            cluster.all().forEach(node -> changeOrNot(cluster, node.value()));
            cluster.runFor(Duration.ofMillis(cluster.random().nextInt(3_000)));

            final NodeSet alone = nodes(1 + cluster.random().nextInt(3));
            cluster.partition(alone, cluster.all().minus(alone)).runFor(Duration.ofSeconds(12));
            // A node whose token timeout is shorter than the hold of another ends ring after ring, and is banned for
            // it.
            final Duration ban = Duration.ofNanos(Math.max(
                    0, cluster.trace().quarantinedUntilNs() - cluster.now().toNanos()));
            cluster.join().awaitOneRing(ban.plusMinutes(1));
        }
    }

    /** Crashed nodes come back with the timeouts that they had first. */
    @SimulatedTest(nodes = 4, seeds = 15)
    @Tag("slow")
    void shouldNeverDoSoWhateverElseFails(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        for (int round = 0; round < 6; round++) {
            cluster.up().forEach(node -> changeOrNot(cluster, node.value()));
            cluster.injectFaults(FAULTS.get(cluster.random().nextInt(FAULTS.size())), Duration.ofSeconds(4));
        }
        cluster.settle();
    }

    private static void changeOrNot(final SimulatedCluster cluster, final int node) {
        if (cluster.random().nextInt(3) > 0) {
            final int tokenMs = TOKENS_MS.get(cluster.random().nextInt(TOKENS_MS.size()));
            cluster.await(
                    NodeServices.of(cluster.totemic(node)).reconfigure(ReconfigureTest.config(tokenMs, cluster.all())),
                    Duration.ofSeconds(1));
        }
    }
}
