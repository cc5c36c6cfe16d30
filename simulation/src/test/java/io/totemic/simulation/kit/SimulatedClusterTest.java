/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.schedule.FaultProfile;
import io.totemic.simulation.schedule.LinkConditions;
import java.time.Duration;
import org.junit.jupiter.api.Tag;

/** What a test can do to a cluster, and what it can observe. */
final class SimulatedClusterTest {

    private static final Duration LONG = Duration.ofSeconds(15);

    @SimulatedTest(nodes = 5, seeds = 10)
    @Tag("full")
    @Tag("virtual")
    void shouldHaveQuorumOnOneSideOnlyWhenPartitioned(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing().expectQuorate(1, 2, 3, 4, 5);

        cluster.partition(nodes(1, 2), nodes(3, 4, 5))
                .awaitRing(LONG, 1, 2)
                .awaitRing(LONG, 3, 4, 5)
                .expectNotQuorate(1, 2)
                .expectQuorate(3, 4, 5)
                .expectMembers(nodes(1, 2), 1, 2);

        cluster.heal().awaitOneRing().expectMembers(cluster.all(), 1, 5).expectQuorate(1, 2, 3, 4, 5);
    }

    /**
     * Node 3 comes and goes until the others quarantine it for a long time. When node 2 dies, node 1 is not quorate
     * without node 3.
     */
    @SimulatedTest(nodes = 3)
    @Tag("full")
    @Tag("virtual")
    void shouldTakeBackAtOnceWhoWasLostTooOftenWhenItIsNeeded(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        // Each loss doubles the quarantine. At the end more than 3 s of 19 s are left.
        for (int i = 0; i < 20 && cluster.view(1).members().contains(NodeId.of(3)); i++) {
            cluster.partition(nodes(1, 2), nodes(3)).runFor(Duration.ofSeconds(4));
            // Less than ten seconds of membership do not reset the count of losses.
            cluster.heal().runFor(Duration.ofSeconds(6));
            if (!cluster.view(1).members().contains(NodeId.of(3))) {
                cluster.runFor(Duration.ofSeconds(4));
            }
        }
        cluster.expectMembers(nodes(1, 2), 1, 2);

        cluster.kill(2);

        cluster.awaitRing(Duration.ofSeconds(3), 1, 3).expectQuorate(1, 3);
    }

    @SimulatedTest(nodes = 3, seeds = 5)
    void shouldGoOnWhenANodeCrashesAndTakeItBack(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        final RingId first = cluster.view(2).ringId();

        cluster.crash(1).awaitRing(LONG, 2, 3);
        assertThat(cluster.view(1).isUp()).isFalse();
        assertThat(cluster.up()).isEqualTo(nodes(2, 3));

        cluster.loseDisk(1).start(1).awaitOneRing();
        assertThat(cluster.view(1).ringId().seq()).isGreaterThan(first.seq());

        cluster.leave(3).awaitRing(LONG, 1, 2);
        cluster.restart(2).awaitRing(LONG, 1, 2).settle();
    }

    @SimulatedTest(nodes = 3, seeds = 5)
    @Tag("full")
    @Tag("virtual")
    void shouldLoseWhoIsPausedOrNotHeard(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();

        cluster.pause(2, Duration.ofSeconds(5)).awaitRing(LONG, 1, 3).awaitOneRing();

        cluster.cut(nodes(3), nodes(1, 2)).awaitRing(LONG, 1, 2);
        cluster.mend(nodes(3), nodes(1, 2)).awaitOneRing();

        cluster.degrade(cluster.all(), cluster.all(), LinkConditions.CALM.losing(1000))
                .awaitRing(LONG, 1)
                .heal()
                .awaitOneRing();
    }

    @SimulatedTest(nodes = 5, seeds = 5)
    @Tag("full")
    @Tag("virtual")
    void shouldBeOneRingAfterFaults(final SimulatedCluster cluster) {
        cluster.start()
                .injectFaults(FaultProfile.DEFAULT, Duration.ofSeconds(10))
                .settle()
                .expectMembers(cluster.all(), 1, 2, 3, 4, 5);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldNameSeedTimeAndViewsWhenAWaitIsInVain(final SimulatedCluster cluster) {
        cluster.start(1, 2);

        assertThatThrownBy(() -> cluster.awaitQuorum(3, Duration.ofSeconds(4)))
                .isInstanceOf(SimulationFailure.class)
                .hasMessageContaining("waited 4.000 s until node 3 is quorate")
                .hasMessageContaining("seed " + cluster.seed() + ", after 4.000 s")
                .hasMessageContaining("of {1 2}, QUORATE")
                .hasMessageContaining("node 3 is down");
        assertThatThrownBy(() -> cluster.expectNotQuorate(1)).hasMessageContaining("node 1 is quorate");
        assertThatThrownBy(() -> cluster.expectQuorate(3)).hasMessageContaining("node 3 is not quorate");
        assertThatThrownBy(() -> cluster.expectMembers(nodes(1), 1)).hasMessageContaining("ring of node 1 is not {1}");
    }
}
