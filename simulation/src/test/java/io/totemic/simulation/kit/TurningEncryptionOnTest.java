/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.KeyStatus;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.ReloadResult;
import io.totemic.protocol.RingId;
import io.totemic.protocol.codec.FrameFault;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.LinkConditions;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import org.junit.jupiter.api.Tag;

/** A cluster without encryption gets it by a reload, while nodes are down, crash or are cut off. */
final class TurningEncryptionOnTest {

    private static final Duration LONG = Duration.ofSeconds(60);
    private static final Duration MOMENT = Duration.ofSeconds(1);

    /** A look at the keys takes a millisecond, and the nodes need about ten to seal. */
    private static final int LOOKS_MAX = 30;

    private static ReloadResult reload(final SimulatedCluster cluster) {
        ReloadResult result;
        do {
            // A simulated disk sometimes hangs for longer than the members wait.
            result = cluster.await(NodeServices.of(cluster.totemic(1)).reload(), LONG);
        } while (result instanceof ReloadResult.TryAgain);
        return result;
    }

    private static KeyStatus keysOf(final SimulatedCluster cluster, final int node) {
        return cluster.await(cluster.totemic(node).keys().status(), MOMENT);
    }

    private static void expectEncrypting(final SimulatedCluster cluster, final NodeSet expected) {
        assertThat(cluster.up().asList())
                .filteredOn(node -> keysOf(cluster, node.value()).isEncrypted())
                .isEqualTo(expected.asList());
    }

    private static long dropsOf(final SimulatedCluster cluster, final int node, final FrameFault fault) {
        return cluster.await(cluster.totemic(node).view(), MOMENT).drops().getOrDefault(fault, 0L);
    }

    private static void sendAlways(final SimulatedCluster cluster) {
        cluster.every(
                Duration.ofMillis(97), () -> cluster.up().forEach(node -> cluster.act(new Action.Send(node, 1, 100))));
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldKeepTheRingAndThenChangeTheKeyAsUsual(final SimulatedCluster cluster) {
        cluster.allowEncryption().start().awaitOneRing();
        sendAlways(cluster);
        final RingId ring = cluster.view(1).ringId();

        assertThat(reload(cluster.writeEncryption(cluster.all()))).isInstanceOf(ReloadResult.Made.class);

        expectEncrypting(cluster.runFor(MOMENT), cluster.all());
        cluster.all()
                .forEach(node -> assertThat(dropsOf(cluster, node.value(), FrameFault.EPOCH))
                        .isZero());
        cluster.all().forEach(node -> cluster.act(new Action.LoadKey(node)));
        cluster.runFor(MOMENT).act(new Action.ActivateKey(NodeId.of(2), 2)).runFor(MOMENT);
        assertThat(keysOf(cluster, 3).own().activation()).isEqualTo(2);
        assertThat(cluster.view(1).ringId()).isEqualTo(ring);
        cluster.restart(2).runFor(MOMENT).awaitOneRing();
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldKeepTheRingOnARoughNetwork(final SimulatedCluster cluster) {
        cluster.allowEncryption().start().awaitOneRing().degrade(cluster.all(), cluster.all(), LinkConditions.ROUGH);
        sendAlways(cluster);
        final RingId ring = cluster.view(1).ringId();

        reload(cluster.writeEncryption(cluster.all()));

        expectEncrypting(cluster.runFor(Duration.ofSeconds(8)), cluster.all());
        assertThat(cluster.view(1).ringId()).isEqualTo(ring);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldRefuseTheFramesOfANodeThatWasDownUntilItHasTheFile(final SimulatedCluster cluster) {
        cluster.allowEncryption().start().awaitOneRing().leave(3).awaitRing(LONG, 1, 2);
        reload(cluster.writeEncryption(nodes(1, 2)));
        final RingId ring = cluster.runFor(MOMENT).view(1).ringId();

        cluster.start(3).runFor(Duration.ofSeconds(5));

        assertThat(dropsOf(cluster, 1, FrameFault.ENVELOPE_KEY)).isPositive();
        assertThat(cluster.view(1).ringId()).isEqualTo(ring);
        expectEncrypting(cluster.writeEncryption(nodes(3)).awaitOneRing(LONG), cluster.all());
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldLetANodeFollowThatWasCutOff(final SimulatedCluster cluster) {
        cluster.allowEncryption()
                .start()
                .awaitOneRing()
                .partition(nodes(1, 2), nodes(3))
                .awaitRing(LONG, 1, 2);
        reload(cluster.writeEncryption(cluster.all()));
        expectEncrypting(cluster.runFor(Duration.ofSeconds(3)), nodes(1, 2));

        expectEncrypting(cluster.join().awaitOneRing(LONG), cluster.all());
    }

    /** Node 1 could follow node 2, but would have to leave node 3 behind. */
    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldStayUndisturbedWhileAMemberLacksTheKey(final SimulatedCluster cluster) {
        cluster.allowEncryption().start().awaitOneRing();
        assertThat(reload(cluster.writeEncryption(nodes(1, 2)))).isInstanceOf(ReloadResult.Refused.class);

        final RingId ring = cluster.restart(2).awaitRing(LONG, 1, 3).view(1).ringId();

        expectEncrypting(cluster.runFor(Duration.ofSeconds(15)), nodes(2));
        assertThat(cluster.view(1).ringId()).isEqualTo(ring);
        expectEncrypting(cluster.writeEncryption(nodes(3)).awaitOneRing(LONG), cluster.all());
    }

    @SimulatedTest(nodes = 4, seeds = 6)
    @Tag("full")
    @Tag("virtual")
    void shouldEndInOneRingThatEncryptsWhateverBreaksInTheMiddle(final SimulatedCluster cluster) {
        cluster.allowEncryption().start().awaitOneRing().writeEncryption(cluster.all());
        reload(cluster);
        // The fault strikes before the first node seals, or just when some node has begun to.
        final int watched = 1 + cluster.random().nextInt(4);
        for (int looks = cluster.random().nextInt(LOOKS_MAX);
                looks > 0 && !keysOf(cluster, watched).isEncrypted();
                looks--) {
            cluster.runFor(Duration.ofNanos(1));
        }

        final int victim = 1 + cluster.random().nextInt(4);
        final NodeSet others = cluster.all().minus(NodeId.of(victim));
        switch (Math.floorMod(cluster.seed(), 6)) {
            case 0 -> cluster.restart(victim);
            case 1 -> cluster.kill(victim);
            case 2 -> cluster.partition(others, nodes(victim));
            case 3 -> cluster.partition(nodes(1, 3), nodes(2, 4));
            case 4 -> cluster.cut(others, nodes(victim));
            default -> cluster.pause(victim, Duration.ofSeconds(8));
        }
        cluster.runFor(Duration.ofSeconds(10)).heal().start().awaitOneRing(LONG);

        expectEncrypting(cluster.runFor(MOMENT), cluster.all());
    }
}
