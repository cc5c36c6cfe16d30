/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.config.ClusterConfig;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.settings.NodeSettings;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import org.junit.jupiter.api.Tag;

/** Nodes that change while they run. */
@Tag("full")
@Tag("virtual")
final class ReconfigureTest {

    private static final Duration SHORT = Duration.ofSeconds(1);
    private static final Duration LONG = Duration.ofSeconds(10);

    @SimulatedTest(nodes = 3, seeds = 5, totem = "token: 5000")
    void shouldDetectALossAfterTheNewTokenTimeout(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();

        reconfigure(cluster, config(500, cluster.all()), 1, 2, 3);

        // The others may hold a lease of the old length until then.
        cluster.runFor(Duration.ofSeconds(7)).crash(3).awaitRing(Duration.ofSeconds(2), 1, 2);
    }

    @SimulatedTest(nodes = 2, seeds = 1)
    void shouldTellItsSettings(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        final NodeSettings before = settings(cluster, 1);

        reconfigure(cluster, config(3000, cluster.all()), 1);

        final NodeSettings after = settings(cluster, 1);
        assertThat(after.membership().tokenNs()).isEqualTo(3_000_000_000L);
        assertThat(after.totem().flow()).isEqualTo(before.totem().flow());
        assertThat(cluster.await(cluster.totemic(1).membershipTimeout(), SHORT)).isEqualTo(Duration.ofMillis(6600));
        assertThatThrownBy(() -> reconfigure(cluster, config(3000, nodes(2)), 1))
                .hasStackTraceContaining("node 1 is not in the nodelist");
        assertThat(settings(cluster, 1)).isEqualTo(after);
    }

    /**
     * Node 4 is added while the others run, then stopped and removed. The ring changes only when it joins and leaves.
     */
    @SimulatedTest(nodes = 4, seeds = 4)
    void shouldAddAndRemoveANode(final SimulatedCluster cluster) {
        final NodeSet three = nodes(1, 2, 3);
        cluster.start(1, 2, 3);
        reconfigure(cluster, config(1000, three), 1, 2, 3);
        cluster.awaitRing(LONG, 1, 2, 3);
        final long first = cluster.view(1).ringId().seq();
        cluster.start(4).runFor(LONG).expectMembers(three, 1, 2, 3);
        assertThat(cluster.view(1).ringId().seq()).as("node 4 is a stranger").isEqualTo(first);

        reconfigure(cluster, config(1000, cluster.all()), 1, 2, 3);
        cluster.awaitOneRing().settle();

        cluster.leave(4).awaitRing(LONG, 1, 2, 3);
        final long last = cluster.view(1).ringId().seq();
        reconfigure(cluster, config(1000, three), 1, 2, 3);
        cluster.runFor(LONG).expectMembers(three, 1, 2, 3);
        assertThat(cluster.view(1).ringId().seq()).isEqualTo(last);
    }

    @SimulatedTest(nodes = 4, seeds = 4)
    void shouldGoOnWithoutAMemberThatWasRemoved(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();

        reconfigure(cluster, config(1000, nodes(1, 2, 3)), 1, 2, 3);

        cluster.awaitRing(LONG, 1, 2, 3);
        reconfigure(cluster, config(1000, cluster.all()), 1, 2, 3);
        cluster.awaitOneRing();
    }

    /**
     * Node 4 is separated while node 5 is added. When it returns, it takes over the nodelist, and the ring changes only
     * once.
     */
    @SimulatedTest(nodes = 5, seeds = 4)
    void shouldTakeBackANodeThatMissedANewNode(final SimulatedCluster cluster) {
        cluster.start(1, 2, 3, 4);
        reconfigure(cluster, config(1000, nodes(1, 2, 3, 4)), 1, 2, 3, 4);
        cluster.awaitRing(LONG, 1, 2, 3, 4).runFor(SHORT);
        cluster.partition(nodes(1, 2, 3, 5), nodes(4)).awaitRing(LONG, 1, 2, 3).awaitRing(LONG, 4);
        reconfigure(cluster, config(1000, cluster.all()), 1, 2, 3);
        cluster.runFor(SHORT).start(5).awaitRing(LONG, 1, 2, 3, 5);
        final long before = cluster.view(1).ringId().seq();

        cluster.join().awaitOneRing(Duration.ofSeconds(3));

        final long after = cluster.view(1).ringId().seq();
        assertThat(settings(cluster, 4).membership().configured()).isEqualTo(cluster.all());
        assertThat(after - before).as("4 for each attempt").isLessThanOrEqualTo(8);
        cluster.runFor(LONG);
        assertThat(cluster.view(1).ringId().seq()).isEqualTo(after);
    }

    /** Node 5 left and was removed while node 4 was separated. */
    @SimulatedTest(nodes = 5, seeds = 4)
    void shouldTakeBackANodeThatMissedARemoval(final SimulatedCluster cluster) {
        final NodeSet four = nodes(1, 2, 3, 4);
        cluster.start().awaitOneRing().runFor(SHORT);
        cluster.partition(nodes(1, 2, 3, 5), nodes(4)).awaitRing(LONG, 1, 2, 3, 5);
        cluster.leave(5).awaitRing(LONG, 1, 2, 3);
        reconfigure(cluster, config(1000, four), 1, 2, 3);
        cluster.runFor(SHORT);

        cluster.join().awaitOneRing(Duration.ofSeconds(3));

        assertThat(settings(cluster, 4).membership().configured()).isEqualTo(four);
    }

    /**
     * Nodes are added and removed again and again, also while parts of the cluster are separated, so nodes have
     * different nodelists. When all have the same again, they are one ring.
     */
    @SimulatedTest(nodes = 5, seeds = 4)
    void shouldBeOneRingAfterManyChanges(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        for (int change = 0; change < 8; change++) {
            final NodeSet removed = cluster.random().nextInt(3) == 0
                    ? nodes()
                    : nodes(1 + cluster.random().nextInt(5));
            final NodeSet listed = cluster.all().minus(removed);
            if (cluster.random().nextInt(3) == 0) {
                final NodeSet apart = nodes(1 + cluster.random().nextInt(5));
                cluster.partition(cluster.all().minus(apart), apart).runFor(LONG.dividedBy(5));
            }
            for (final NodeId node : listed) {
                if (cluster.random().nextInt(6) != 0) {
                    reconfigure(cluster, config(1000, listed), node.value());
                }
            }
            cluster.runFor(Duration.ofMillis(cluster.random().nextInt(3000))).join();
        }

        reconfigure(cluster, config(1000, cluster.all()), 1, 2, 3, 4, 5);

        cluster.awaitOneRing(LONG.multipliedBy(9)).settle();
    }

    private static void reconfigure(final SimulatedCluster cluster, final ClusterConfig next, final int... nodes) {
        for (final int node : nodes) {
            cluster.await(NodeServices.of(cluster.totemic(node)).reconfigure(next), SHORT);
        }
    }

    private static NodeSettings settings(final SimulatedCluster cluster, final int node) {
        return cluster.await(NodeServices.of(cluster.totemic(node)).settings(), SHORT);
    }

    static ClusterConfig config(final int tokenMs, final NodeSet nodes) {
        final StringBuilder text = new StringBuilder("""
                totem {
                    version: 2
                    cluster_name: simulated
                    secauth: off
                    token_coefficient: 0
                    token: %d
                }
                quorum {
                    provider: corosync_votequorum
                }
                nodelist {
                """.formatted(tokenMs));
        nodes.forEach(node -> text.append("node {\nnodeid: %s\nring0_addr: 127.0.0.%s\n}\n".formatted(node, node)));
        return ClusterConfig.fromText(text.append("}\n").toString());
    }
}
