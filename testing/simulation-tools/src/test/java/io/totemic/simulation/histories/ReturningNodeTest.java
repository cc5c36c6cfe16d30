/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.PayloadCodec;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.engine.MapType;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.StateMachine;
import io.totemic.replicated.engine.ReplicaActors;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.LinkConditions;
import io.totemic.spi.NodeServices;
import io.totemic.spi.ReplicaRegistry;
import java.io.IOException;
import java.time.Duration;
import org.agrona.LangUtil;
import org.junit.jupiter.api.Tag;

/** A node that has missed a few writes of a large map receives only those. */
final class ReturningNodeTest {

    private static final MapSettings<String, byte[]> IN_MEMORY = MapSettings.ofInMemory(String.class, byte[].class);
    private static final Duration A_WHILE = Duration.ofSeconds(20);
    private static final int MISSED = 20;
    private static final int VALUE_BYTES = 1_000;

    private SimulatedCluster cluster;
    private PerNode<ReplicatedMap.Command<String, byte[]>> maps;

    @SimulatedTest(seeds = 2)
    @Tag("full")
    @Tag("virtual")
    void shouldSendTheTailToAWriterThatWasCutOff(final SimulatedCluster simulated) {
        open(simulated, IN_MEMORY);
        // On slow links some of its writes are always under way.
        cluster.degrade(cluster.all(), cluster.all(), LinkConditions.CALM.delaying(20_000_000, 0));
        on(1).put("moves the token", new byte[1]);
        for (int i = 0; i < 100; i++) {
            on(3).put("own", new byte[] {(byte) i});
            cluster.runFor(Duration.ofMillis(2));
        }
        cluster.cut(SimulatedCluster.nodes(3), SimulatedCluster.nodes(1, 2)).runFor(Duration.ofMillis(100));
        cluster.partition(SimulatedCluster.nodes(1, 2), SimulatedCluster.nodes(3));
        writeMissed();

        cluster.heal().awaitOneRing();

        assertCaughtUpByTail();
        cluster.runFor(Duration.ofSeconds(1));
        assertThat(cluster.await(on(1).get("own"), A_WHILE).orElseThrow().value())
                .containsExactly(99);
    }

    @SimulatedTest(seeds = 2)
    @Tag("full")
    @Tag("virtual")
    void shouldSendTheTailToADurableNodeThatRestarts(final SimulatedCluster simulated) {
        open(simulated, IN_MEMORY.durable());
        cluster.crash(3);
        writeMissed();

        cluster.start(3).awaitOneRing();

        assertCaughtUpByTail();
    }

    @SimulatedTest(seeds = 2)
    @Tag("full")
    @Tag("virtual")
    void shouldSendTheTailFromTheFileAfterABlackout(final SimulatedCluster simulated) {
        open(simulated, IN_MEMORY.durable());
        cluster.crash(3);
        writeMissed();

        cluster.crash(1).crash(2).start(1, 3).awaitOneRing();

        assertCaughtUpByTail();
    }

    @SimulatedTest(seeds = 2)
    @Tag("full")
    @Tag("virtual")
    void shouldStoreWhatItHasReplayed(final SimulatedCluster simulated) {
        open(simulated, IN_MEMORY.durable());
        cluster.partition(SimulatedCluster.nodes(1, 2)).awaitRing(A_WHILE, 1, 2);
        writeMissed();
        cluster.heal().awaitOneRing();
        assertCaughtUpByTail();
        cluster.runFor(Duration.ofSeconds(1)).crash(1).crash(2).crash(3).start();

        assertThat(cluster.await(on(3).read(), A_WHILE).startingWith("missed/")).hasSize(MISSED);
    }

    @SimulatedTest(seeds = 1)
    void shouldTakeASnapshotIfAMissedCommandThrowsACheckedException(final SimulatedCluster simulated) {
        assertSnapshotIfReplay(simulated, () -> LangUtil.rethrowUnchecked(new IOException("of a later release")));
    }

    @SimulatedTest(seeds = 1)
    void shouldTakeASnapshotIfMissedCommandsTakeTooLong(final SimulatedCluster simulated) {
        assertSnapshotIfReplay(simulated, () -> simulated.act(new Action.JumpClock(NodeId.of(3), 600_000_000)));
    }

    @SimulatedTest(seeds = 2)
    @Tag("full")
    @Tag("virtual")
    void shouldCatchUpAlthoughWritersOutrunTheFirstTransfer(final SimulatedCluster simulated) {
        final byte[] state = new byte[50 * VALUE_BYTES];
        final ReplicationSettings<byte[], byte[]> settings = new ReplicationSettings<>(
                PayloadCodec.BYTES,
                PayloadCodec.BYTES,
                0,
                VALUE_BYTES,
                1 << 20,
                20 * state.length,
                1 << 20,
                null,
                null,
                0);
        final PerNode<ReplicatedStateMachine.Command<byte[], byte[], Integer>> replicas = simulated.spawnOnEach(
                "replica", node -> ReplicatedStateMachine.create(node, "it", new Register(() -> {}), settings));
        simulated.start().awaitOneRing().runFor(Duration.ofSeconds(1)).kill(3);
        keepWriting(replicas, state);

        simulated.runFor(Duration.ofMillis(100)).start(3).awaitOneRing();

        simulated.runUntil(
                "node 3 has caught up",
                () -> NodeServices.of(simulated.totemic(3))
                        .registry()
                        .lastCatchUp("it")
                        .isPresent(),
                Duration.ofSeconds(2));
    }

    private static void keepWriting(
            final PerNode<ReplicatedStateMachine.Command<byte[], byte[], Integer>> replicas, final byte[] command) {
        replicas.tell(2, ReplicaActors.execute(command, answer -> keepWriting(replicas, command)));
    }

    private static void assertSnapshotIfReplay(final SimulatedCluster cluster, final Runnable onThird) {
        final PerNode<ReplicatedStateMachine.Command<byte[], byte[], Integer>> replicas = cluster.spawnOnEach(
                "replica",
                node -> ReplicatedStateMachine.create(
                        node,
                        "it",
                        new Register(node.self().value() == 3 ? onThird : () -> {}),
                        ReplicationSettings.ofInMemory(PayloadCodec.BYTES, PayloadCodec.BYTES)));
        cluster.start().awaitOneRing().runFor(Duration.ofSeconds(1));
        cluster.partition(SimulatedCluster.nodes(1, 2)).runFor(Duration.ofSeconds(4));
        for (int i = 0; i < MISSED; i++) {
            replicas.tell(1, ReplicaActors.execute(new byte[7], answer -> {}));
        }

        cluster.runFor(Duration.ofSeconds(1))
                .heal()
                .runUntil("node 3 serves", cluster.totemic(3).replicas()::areServing, A_WHILE);

        assertThat(NodeServices.of(cluster.totemic(3)).registry().lastCatchUp("it"))
                .contains(new ReplicaRegistry.CaughtUp(true, 7));
    }

    private record Register(Runnable onCommand) implements StateMachine<byte[], byte[], Integer> {
        @Override
        public byte[] initialState() {
            return new byte[0];
        }

        @Override
        public Applied<byte[], Integer> apply(
                final byte[] state, final byte[] command, final GroupMember sender, final Place place) {
            onCommand.run();
            return new Applied<>(command, 0);
        }
    }

    private void open(final SimulatedCluster simulated, final MapSettings<String, byte[]> settings) {
        cluster = simulated;
        maps = cluster.spawnOnEach("map", node -> ReplicatedMap.create(node, "it", settings));
        cluster.start().awaitOneRing();
        cluster.await(on(3).put("large", new byte[200 * VALUE_BYTES]), A_WHILE);
        cluster.runFor(Duration.ofSeconds(1));
    }

    private void writeMissed() {
        for (int i = 0; i < MISSED; i++) {
            cluster.await(on(1).put("missed/" + i, new byte[VALUE_BYTES]), A_WHILE);
        }
    }

    private void assertCaughtUpByTail() {
        assertThat(cluster.await(on(3).read(), Duration.ofSeconds(1)).startingWith("missed/"))
                .hasSize(MISSED);
        final ReplicaRegistry.CaughtUp how = NodeServices.of(cluster.totemic(3))
                .registry()
                .lastCatchUp("totemic.map/it")
                .orElseThrow();
        assertThat(how.isSnapshot()).isFalse();
        assertThat(how.bytes()).isBetween(1L * MISSED * VALUE_BYTES, 2L * MISSED * VALUE_BYTES);
    }

    private ReplicatedMap<String, byte[]> on(final int node) {
        return MapType.handleOf(maps.on(node));
    }
}
