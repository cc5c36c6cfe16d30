/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.Entry;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.BadPorts;
import io.totemic.simulation.schedule.FrameStream;
import io.totemic.simulation.schedule.LinkConditions;
import io.totemic.simulation.schedule.PortConditions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** A switch port that loses bursts costs no node its membership, at the default timers. */
@Tag("full")
@Tag("virtual")
class CongestionTest {

    private static final String TOKEN = "token: 3000";
    private static final String COEFFICIENT = "token_coefficient: 650";
    private static final String LONG_FRAMES = "netmtu: " + BadPorts.LONG_FRAMES;
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final String LONG_VALUE = "x".repeat(100_000);

    /** Each seed takes the next one. */
    private static final List<PortConditions> PORTS = List.of(
            PortConditions.slow(20, 64 * 1024).filledTo(150),
            PortConditions.slow(200, 64 * 1024).filledTo(100),
            PortConditions.policer(20, 16 * 1024),
            PortConditions.packetLimit(2_000, 10),
            PortConditions.CLEAR.losing(200));

    private SimulatedCluster cluster;
    private ServicePerNode<ReplicatedMap<String, String>> maps;

    private void start(final SimulatedCluster given) {
        start(given, MapSettings.ofInMemory(String.class, String.class));
    }

    private void startDurable(final SimulatedCluster given) {
        start(given, MapSettings.ofDurable(String.class, String.class));
    }

    private void start(final SimulatedCluster given, final MapSettings<String, String> settings) {
        cluster = given;
        maps = cluster.openOnEach(node -> ReplicatedMap.open(node, "orders", settings));
        cluster.start().awaitOneRing().await(maps.on(1).put("first", ""), MINUTE);
    }

    private void congestLastNode() {
        cluster.congest(cluster.all().size(), PORTS.get((int) (cluster.seed() % PORTS.size())));
    }

    private void expectLongWritesOnOneRing() {
        final RingId ring = cluster.view(1).ringId();
        congestLastNode();
        for (int i = 0; i < 3; i++) {
            cluster.await(maps.on(1).put("long", LONG_VALUE), MINUTE);
            cluster.await(maps.on(cluster.all().size()).put("short", ""), MINUTE);
        }
        cluster.all()
                .forEach(node -> assertThat(cluster.view(node.value()).ringId()).isEqualTo(ring));
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 5,
            totem = {TOKEN, COEFFICIENT, LONG_FRAMES})
    void shouldCarryLongWritesToThreeNodes(final SimulatedCluster given) {
        start(given);
        expectLongWritesOnOneRing();
    }

    @SimulatedTest(
            nodes = 2,
            seeds = 5,
            totem = {TOKEN, COEFFICIENT, LONG_FRAMES})
    void shouldKeepTwoNodesTogether(final SimulatedCluster given) {
        start(given);
        expectLongWritesOnOneRing();
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 5,
            totem = {TOKEN, COEFFICIENT, LONG_FRAMES})
    void shouldAdmitANodeAndSendItTheState(final SimulatedCluster given) {
        start(given);
        cluster.kill(3).awaitRing(MINUTE, 1, 2);
        cluster.await(maps.on(1).put("long", LONG_VALUE.repeat(2)), MINUTE);
        congestLastNode();

        cluster.start(3).awaitOneRing(MINUTE).await(maps.on(3).put("short", ""), MINUTE);

        assertThat(cluster.await(maps.on(3).get("long"), MINUTE).map(Entry::value))
                .contains(LONG_VALUE.repeat(2));
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 5,
            totem = {TOKEN, COEFFICIENT, LONG_FRAMES})
    void shouldRecoverLongFrames(final SimulatedCluster given) {
        start(given);
        cluster.act(
                new Action.Degrade(nodes(1, 2), nodes(3), List.of(FrameStream.DATA), LinkConditions.CALM.losing(1000)));
        final var write = maps.on(1).put("long", LONG_VALUE);
        cluster.runFor(Duration.ofMillis(5)).kill(2).degrade(nodes(1, 2), nodes(3), LinkConditions.CALM);
        congestLastNode();

        cluster.await(write, MINUTE);

        assertThat(cluster.await(maps.on(3).get("long"), MINUTE).map(Entry::value))
                .contains(LONG_VALUE);
        cluster.expectMembers(nodes(1, 3), 1, 3);
    }

    /**
     * The faults and the deadline of seed 973146538086 of sick-pairs. Node 3 waited five rotations of 260 ms before it
     * asked for a frame again, so it fell far behind, and the recovery of the next ring took 18 s.
     */
    @SimulatedTest(nodes = 6, seeds = 2, totem = "totemic.silence: 900")
    void shouldAdmitAHealthyNodeWhileAFullPortIsOnASlowRing(final SimulatedCluster given) {
        startDurable(given);
        cluster.congest(3, PortConditions.slow(127, 55 * 1024).filledTo(124))
                .degrade(nodes(5), nodes(1, 2, 3, 4, 6), LinkConditions.CALM.delaying(255_000_000L, 500_000L));
        final var _ = maps.on(1).put("long", LONG_VALUE.repeat(2));
        cluster.runFor(Duration.ofSeconds(9)).kill(6).runFor(Duration.ofMillis(2_760));

        cluster.start(6);

        cluster.await(maps.on(6).put("short", ""), Duration.ofMillis(22_810));
        cluster.expectMembers(cluster.all(), 1, 2, 4, 6).heal();
    }

    /**
     * The restarted node 2 waits while node 3 catches up. The deadline is that of sick-pairs for these timers and this
     * delay, and repairs in bursts miss it.
     */
    @SimulatedTest(
            nodes = 5,
            seeds = 2,
            totem = {TOKEN, COEFFICIENT, LONG_FRAMES, "totemic.silence: 900"})
    void shouldSendAStateThroughAFullPortOnASlowRing(final SimulatedCluster given) {
        startDurable(given);
        cluster.kill(3).await(maps.on(1).put("long", LONG_VALUE.repeat(3)), MINUTE);
        cluster.congest(3, PortConditions.slow(100, 64 * 1024).filledTo(147))
                .degrade(nodes(5), nodes(1, 2, 3, 4), LinkConditions.CALM.delaying(250_000_000L, 500_000L));
        cluster.start(3).awaitOneRing(MINUTE).runFor(Duration.ofSeconds(1));

        cluster.restart(2);

        cluster.runUntil(
                () -> cluster.view(2).isQuorate()
                        && cluster.totemic(2).replicas().areServing(),
                Duration.ofSeconds(32));
        cluster.expectMembers(cluster.all(), 1, 2, 4).heal();
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 1,
            totem = {TOKEN, COEFFICIENT, LONG_FRAMES})
    void shouldReturnToLongFramesWhenThePortIsClear(final SimulatedCluster given) {
        start(given);
        final Duration before = timeOfABulkWrite();
        cluster.congest(3, PortConditions.CLEAR.losing(200));
        timeOfABulkWrite();

        cluster.congest(3, PortConditions.CLEAR).runFor(Duration.ofSeconds(12));

        // Frames of one packet would need some thirty times as many visits of the token.
        assertThat(timeOfABulkWrite()).isLessThan(before.multipliedBy(2));
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 1,
            totem = {TOKEN, COEFFICIENT, LONG_FRAMES})
    void shouldNotCallANodeSickForAPolicerThatCutsEveryBurst(final SimulatedCluster given) {
        start(given);

        cluster.congest(3, PortConditions.policer(20, 8 * 1024)).runFor(MINUTE);

        assertThat(sickNodesOf(1)).isEmpty();
    }

    private Duration timeOfABulkWrite() {
        final Duration began = cluster.now();
        cluster.await(maps.on(1).put("long", LONG_VALUE.repeat(5)), MINUTE);
        cluster.await(maps.on(3).put("short", ""), MINUTE);
        return cluster.now().minus(began);
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 1,
            totem = {TOKEN, COEFFICIENT, LONG_FRAMES, "totemic.exclude_sick: no"})
    void shouldOnlyNameANodeThatReceivesNoDataIfExclusionIsOff(final SimulatedCluster given) {
        start(given);
        cluster.act(
                new Action.Degrade(nodes(1, 2), nodes(3), List.of(FrameStream.DATA), LinkConditions.CALM.losing(1000)));
        cluster.act(new Action.Send(NodeId.of(1), 1, 100)).runFor(Duration.ofSeconds(30));

        cluster.expectMembers(cluster.all(), 1, 2, 3);
        assertThat(sickNodesOf(1)).containsExactly(new SickNode(NodeId.of(3), Symptom.DATA_LOST));
    }

    /** Beacons show no fault here, and the survey rests while the ring stands still. */
    @SimulatedTest(
            nodes = 3,
            seeds = 2,
            totem = {TOKEN, COEFFICIENT, LONG_FRAMES, "totemic.exclude_sick: no"})
    void shouldNameANodeThatLosesOnlyFullPacketsIfExclusionIsOff(final SimulatedCluster given) {
        start(given);
        // The first long trials of the survey are over by then.
        cluster.runFor(Duration.ofSeconds(10));
        final boolean isSender = cluster.seed() % 2 == 0;
        cluster.loseLongData(isSender ? nodes(3) : nodes(1, 2), isSender ? nodes(1, 2) : nodes(3), 400);

        // The lengths are drawn, so a single message may be short enough to pass.
        cluster.act(new Action.Send(NodeId.of(isSender ? 3 : 1), 10, 1000)).runFor(Duration.ofSeconds(15));

        cluster.expectMembers(cluster.all(), 1, 2, 3);
        assertThat(sickNodesOf(1)).containsExactly(new SickNode(NodeId.of(3), Symptom.DATA_LOST));
        assertThat(sickNodesOf(3)).isSubsetOf(sickNodesOf(1));
    }

    private List<SickNode> sickNodesOf(final int node) {
        return cluster.await(cluster.totemic(node).view(), MINUTE).membership().sickNodes();
    }
}
