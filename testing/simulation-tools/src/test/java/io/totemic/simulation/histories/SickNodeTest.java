/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.NodeView;
import io.totemic.simulation.faults.Sickness;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.kit.SimulatedQuorumDevice;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.FrameStream;
import io.totemic.simulation.schedule.LinkConditions;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;

/** What one sick node costs the healthy ones, at the default timers. */
@Tag("full")
@Tag("virtual")
class SickNodeTest {

    private static final String TOKEN = "token: 3000";
    private static final String COEFFICIENT = "token_coefficient: 650";
    private static final String SILENCE = "totemic.silence: 900";
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration A_WHILE = Duration.ofSeconds(6);
    private static final LinkConditions LOST = LinkConditions.CALM.losing(1000);

    private SimulatedCluster cluster;
    private ServiceWatch service;

    private void start(final SimulatedCluster given, final int... healthy) {
        cluster = given;
        final ServicePerNode<ReplicatedMap<String, String>> maps = cluster.openOnEach(
                node -> ReplicatedMap.open(node, "orders", MapSettings.of(String.class, String.class)));
        cluster.start().awaitOneRing().await(maps.on(1).put("first", ""), MINUTE);
        // What a fault stops depends on who the sequencer is. These calls make it the first healthy node.
        for (int call = 0; call < 100; call++) {
            cluster.await(maps.on(healthy.length == 0 ? 1 : healthy[0]).put("first", ""), MINUTE);
        }
        service = new ServiceWatch(cluster, maps);
        service.watch(nodes(healthy));
        service.runFor(Duration.ofMillis(1000L + cluster.random().nextInt(500)));
    }

    private void delay(final int node, final long eachWayMs) {
        final LinkConditions late = LinkConditions.CALM.delaying(eachWayMs * 1_000_000, 500_000);
        final NodeSet others = cluster.all().minus(nodes(node));
        cluster.degrade(nodes(node), others, late).degrade(others, nodes(node), late);
    }

    private List<SickNode> sickNodesOf(final int node) {
        return cluster.await(cluster.totemic(node).view(), MINUTE).membership().sickNodes();
    }

    /**
     * Every node names the culprit, the ring stays as it is while the fault lasts, and the culprit returns after it.
     */
    private void expectKeptOut(final int culprit, final Symptom symptom, final Duration gapAtMost) {
        service.runFor(gapAtMost.plusSeconds(3));
        final NodeView without = cluster.view(1);
        assertThat(without.members()).isEqualTo(cluster.all().minus(nodes(culprit)));
        service.runFor(Duration.ofSeconds(3));
        assertThat(cluster.view(1)).isEqualTo(without);
        for (final NodeId node : cluster.all()) {
            assertThat(sickNodesOf(node.value()))
                    .as("on node %s", node)
                    .containsExactly(new SickNode(NodeId.of(culprit), symptom));
        }
        cluster.heal();
        assertThat(service.runUntil(() -> cluster.view(1).members().equals(cluster.all()), MINUTE))
                .isTrue();
        service.runFor(A_WHILE);
        assertThat(sickNodesOf(1)).isEmpty();
        expectService(gapAtMost);
    }

    private void expectService(final Duration gapAtMost) {
        assertThat(service.longestGap()).as(service.longestGapPlace()).isLessThanOrEqualTo(gapAtMost);
        assertThat(service.exclusions()).isEmpty();
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 2,
            totem = {TOKEN, COEFFICIENT, SILENCE})
    void shouldLeaveOutANodeWhoseAnswersAreTooOldForALease(final SimulatedCluster given) {
        start(given, 1, 2);
        delay(3, 400);
        expectKeptOut(3, Symptom.LATE, Duration.ofSeconds(3));
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 1,
            totem = {TOKEN, COEFFICIENT, SILENCE})
    void shouldKeepANodeThatIsOnlyFarAway(final SimulatedCluster given) {
        start(given, 1, 2, 3);
        delay(3, 120);
        service.runFor(A_WHILE);
        expectService(Duration.ofSeconds(3));
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 2,
            totem = {TOKEN, COEFFICIENT, SILENCE})
    void shouldKeepANodeThatLosesAFrameWhileAnotherIsFarAway(final SimulatedCluster given) {
        start(given, 1, 2, 3);
        delay(3, 135);
        service.runFor(A_WHILE);
        cluster.act(new Action.Degrade(nodes(1), nodes(2), List.of(FrameStream.DATA), LOST));
        cluster.act(new Action.Send(NodeId.of(1), 1, 100));
        service.runFor(Duration.ofMillis(600));
        cluster.degrade(nodes(1), nodes(2), LinkConditions.CALM);
        service.runFor(A_WHILE);
        assertThat(service.exclusions()).isEmpty();
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 2,
            totem = {TOKEN, COEFFICIENT, SILENCE})
    void shouldLeaveOutANodeThatReceivesNoData(final SimulatedCluster given) {
        start(given, 1, 2);
        cluster.act(new Action.Degrade(nodes(1, 2), nodes(3), List.of(FrameStream.DATA), LOST));
        expectKeptOut(3, Symptom.DATA_LOST, Duration.ofSeconds(3));
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 1,
            totem = {TOKEN, COEFFICIENT})
    void shouldBlameTheSenderWhoseDataIsLostAlsoWithoutSilence(final SimulatedCluster given) {
        start(given, 1, 3);
        cluster.act(new Action.Degrade(nodes(2), nodes(1, 3), List.of(FrameStream.DATA), LOST));

        service.runFor(Duration.ofSeconds(12));

        for (final NodeId node : cluster.all()) {
            assertThat(sickNodesOf(node.value()))
                    .as("on node %s", node)
                    .containsExactly(new SickNode(NodeId.of(2), Symptom.DATA_LOST));
        }
        // The node stays while it only forwards to the sequencer. A new ring needs its data frames.
        cluster.expectMembers(cluster.all(), 1, 2, 3);
        NodeServices.of(cluster.totemic(1)).renewRing(cluster.view(1).ringId(), 0);
        expectKeptOut(2, Symptom.DATA_LOST, Duration.ofSeconds(12));
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 2,
            totem = {TOKEN, COEFFICIENT, SILENCE})
    void shouldBanANodeThatExchangesOnlyShortFrames(final SimulatedCluster given) {
        start(given, 1, 2);
        cluster.loseLongData(nodes(1, 2), nodes(3), Sickness.SHORT_FRAME_BYTES);
        if (cluster.seed() % 2 == 0) {
            cluster.loseLongData(nodes(3), nodes(1, 2), Sickness.SHORT_FRAME_BYTES);
            cluster.act(new Action.Send(NodeId.of(3), 20, 1000));
        }
        service.runFor(A_WHILE);
        cluster.expectMembers(nodes(1, 2), 1, 2);
        assertThat(sickNodesOf(1)).containsExactly(new SickNode(NodeId.of(3), Symptom.DATA_LOST));
        expectService(Duration.ofSeconds(3));
    }

    @SimulatedTest(
            nodes = 2,
            seeds = 1,
            totem = {TOKEN, COEFFICIENT})
    void shouldEndARingOfTwoInWhichNoDataGetsThrough(final SimulatedCluster given) {
        start(given);
        cluster.act(new Action.Degrade(cluster.all(), cluster.all(), List.of(FrameStream.DATA), LOST));
        service.runFor(Duration.ofSeconds(20));
        cluster.expectMembers(nodes(1), 1).expectMembers(nodes(2), 2);
        assertThat(sickNodesOf(1)).containsExactly(new SickNode(NodeId.of(2), Symptom.DATA_LOST));
        cluster.heal().awaitOneRing(MINUTE);
    }

    @SimulatedTest(
            nodes = 5,
            seeds = 2,
            totem = {TOKEN, COEFFICIENT, SILENCE})
    void shouldLeaveOutANodeWhoseDiskHangsWhenAnotherOneRestarts(final SimulatedCluster given) {
        start(given, 1, 3, 4);
        cluster.act(new Action.SlowDisk(NodeId.of(5), Duration.ofSeconds(15).toNanos()));
        cluster.leave(2).start(2);
        expectKeptOut(5, Symptom.RING_NOT_STORED, Duration.ofSeconds(3));
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 2,
            totem = {TOKEN, COEFFICIENT, SILENCE})
    void shouldRepeatTheWriteOfARingSequenceThatHasFailed(final SimulatedCluster given) {
        given.all().forEach(node -> given.host(node.value()));
        start(given);
        cluster.host(3).fillDisk();
        cluster.kill(2).start(2).awaitRing(A_WHILE.multipliedBy(2), 1, 2);
        assertThat(sickNodesOf(1)).containsExactly(new SickNode(NodeId.of(3), Symptom.RING_NOT_STORED));
        cluster.heal().awaitOneRing(A_WHILE.multipliedBy(2));
    }

    @SimulatedTest(
            nodes = 5,
            seeds = 7,
            totem = {TOKEN, COEFFICIENT, SILENCE})
    void shouldNotStopTheMajorityForTheRepairOfAShortPartition(final SimulatedCluster given) {
        start(given);
        cluster.partition(nodes(2, 3, 4), nodes(1, 5));
        service.runFor(Duration.ofMillis(1500L + 500 * (cluster.seed() % 7)));
        service.watch(nodes(2, 3, 4));
        cluster.join();
        service.runFor(Duration.ofSeconds(10));
        cluster.expectMembers(cluster.all(), 1, 2, 3, 4, 5);
        expectService(Duration.ofSeconds(1));
    }

    @SimulatedTest(
            nodes = 4,
            seeds = 1,
            totem = {TOKEN, COEFFICIENT, SILENCE, "quorum.device.votes: 1"})
    void shouldNotWaitForAQuorumDeviceThatWaitsForTheSickNode(final SimulatedCluster given) {
        SimulatedQuorumDevice.of(given);
        start(given, 1, 2, 3);
        cluster.partition(nodes(1, 2, 3));
        service.runFor(A_WHILE);
        expectService(Duration.ofSeconds(3));
    }

    /** Node 3 misses the token each time that an idle ring holds it. The others know only its long consensus. */
    @SimulatedTest(
            nodes = 3,
            seeds = 1,
            totem = {TOKEN, COEFFICIENT})
    void shouldBanANodeThatEndsOneRingAfterTheOther(final SimulatedCluster given) {
        final TreeMap<String, String> timeouts = new TreeMap<>(Map.of("token", "300", "consensus", "4380"));
        given.host(3).edit(new ClusterSettings(3, timeouts, false).cluster());
        cluster = given.start().awaitOneRing();
        for (int second = 0; second < 6; second++) {
            // The last sender holds the token.
            cluster.act(new Action.Send(NodeId.of(1), 1, 10)).runFor(Duration.ofSeconds(1));
        }
        cluster.awaitRing(A_WHILE, 1, 2);
        final NodeView without = cluster.view(1);

        assertThat(cluster.runFor(Duration.ofSeconds(2)).view(1)).isEqualTo(without);
        assertThat(sickNodesOf(1)).containsExactly(new SickNode(NodeId.of(3), Symptom.ENDS_RINGS));
    }
}
