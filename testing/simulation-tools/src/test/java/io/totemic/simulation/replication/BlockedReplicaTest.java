/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.replication;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The replicas of one node handle no messages, while the node stays on the ring. */
@Tag("full")
@Tag("virtual")
final class BlockedReplicaTest {
    private static final Duration GAP_MAX = Duration.ofSeconds(3);
    private static final Duration A_WHILE = Duration.ofSeconds(5);
    private static final Duration LIMIT = Duration.ofSeconds(40);
    private static final MapSettings<String, String> IN_MEMORY = MapSettings.ofInMemory(String.class, String.class);

    private SimulatedCluster cluster;
    private ServicePerNode<ReplicatedMap<String, String>> maps;

    /** Runs the steps with the timers of the builder, on a cluster whose map has the value "old". */
    private void check(final int nodes, final MapSettings<String, String> settings, final Runnable steps) {
        Seeds.ofNodes(nodes)
                .count(2)
                .totem("token", "3000")
                .totem("totemic.silence", "900")
                .check(simulated -> {
                    cluster = simulated;
                    maps = cluster.openOnEach(node -> ReplicatedMap.open(node, "orders", settings));
                    cluster.start().await(maps.on(1).put("key", "old"), LIMIT);
                    cluster.runFor(A_WHILE);
                    steps.run();
                });
    }

    private static SickNode blocked(final int node) {
        return new SickNode(NodeId.of(node), Symptom.REPLICA_DOES_NOT_REPORT);
    }

    private List<SickNode> sickOn(final int node) {
        return NodeServices.of(cluster.totemic(node)).registry().sickNodes();
    }

    private String valueOn(final int node) {
        return cluster.await(maps.on(node).get("key"), LIMIT).orElseThrow().value();
    }

    private void writeInTime(final int node, final String value) {
        cluster.await(maps.on(node).put("key", value), GAP_MAX);
    }

    /** A restart makes the replicas agree again. */
    private void causeRound(final int node) {
        cluster.kill(node).start(node).awaitOneRing();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "1, true", "4, false", "4, true"})
    void shouldBeLeftOutAndNamedUntilItContinues(final int sick, final boolean isDurable) {
        check(5, isDurable ? IN_MEMORY.durable() : IN_MEMORY, () -> {
            cluster.blockReplicas(sick);
            causeRound(5);

            writeInTime(2, "new");
            cluster.all().forEach(node -> assertThat(sickOn(node.value())).containsExactly(blocked(sick)));
            assertThat(cluster.totemic(sick).replicas().areServing()).isFalse();

            causeRound(3);
            cluster.await(maps.on(2).put("key", "newer"), Duration.ofMillis(500));
            assertThat(sickOn(3)).containsExactly(blocked(sick));

            cluster.unblockReplicas(sick);
            assertThat(valueOn(sick)).isEqualTo("newer");
            cluster.runFor(A_WHILE)
                    .all()
                    .forEach(node -> assertThat(sickOn(node.value())).isEmpty());
        });
    }

    @Test
    void shouldLeaveOutTwoOfFiveAtOnce() {
        check(5, IN_MEMORY.durable(), () -> {
            cluster.blockReplicas(1).blockReplicas(4);
            causeRound(5);

            writeInTime(2, "new");

            assertThat(sickOn(2)).containsExactly(blocked(1), blocked(4));
        });
    }

    @Test
    void shouldBeLeftOutFromItsStart() {
        check(3, IN_MEMORY, () -> {
            cluster.blockReplicas(3);
            causeRound(3);

            cluster.runFor(Duration.ofMillis(50));
            writeInTime(1, "new");
        });
    }

    @Test
    void shouldBeNamedButWaitedForIfItIsNeeded() {
        check(3, IN_MEMORY, () -> {
            cluster.blockReplicas(3).kill(2).runFor(A_WHILE);

            assertThat(sickOn(1)).containsExactly(blocked(3));
            assertThat(NodeServices.of(cluster.totemic(1))
                            .registry()
                            .reasonOf("totemic.map/orders")
                            .orElseThrow())
                    .contains("node 3 has a replica that does not report");

            cluster.unblockReplicas(3);
            writeInTime(1, "new");
            assertThat(sickOn(1)).isEmpty();
        });
    }

    @Test
    void shouldNotThrottleTheRingWhenCommandsPileUp() {
        check(3, IN_MEMORY, () -> {
            cluster.blockReplicas(3);

            for (int write = 0; write < 60; write++) {
                writeInTime(1, write + "x".repeat(500_000));
            }

            assertThat(sickOn(1)).containsExactly(blocked(3));
            writeInTime(1, "new");
            cluster.unblockReplicas(3);
            assertThat(valueOn(3)).isEqualTo("new");
        });
    }

    @Test
    void shouldHaveAnotherNodeSendTheStateIfItsSourceBlocks() {
        check(5, IN_MEMORY, () -> {
            for (int write = 0; write < 8; write++) {
                writeInTime(2, "x");
                cluster.await(maps.on(2).put("large" + write, "x".repeat(500_000)), LIMIT);
            }
            causeRound(5);
            cluster.runFor(Duration.ofMillis(50)).blockReplicas(1);
            assertThat(cluster.totemic(5).replicas().areServing()).isFalse();

            cluster.runUntil(() -> cluster.totemic(5).replicas().areServing(), A_WHILE);

            assertThat(sickOn(5)).containsExactly(blocked(1));
        });
    }

    @Test
    void shouldHaveAnotherNodeSendTheStateIfACodecBlocks() {
        check(3, IN_MEMORY, () -> {
            NodeServices.of(cluster.totemic(1)).resources().snapshotThreads(neverRun -> {});
            final ReplicatedMap<String, String> map = ReplicatedMap.open(cluster.totemic(1), "other", IN_MEMORY);
            ReplicatedMap.open(cluster.totemic(2), "other", IN_MEMORY);
            ReplicatedMap.open(cluster.totemic(3), "other", IN_MEMORY);
            cluster.await(map.put("key", "value"), LIMIT);
            causeRound(3);

            final ReplicatedMap<String, String> again = ReplicatedMap.open(cluster.totemic(3), "other", IN_MEMORY);

            assertThat(cluster.await(again.get("key"), A_WHILE.plusSeconds(1))).isPresent();
            assertThat(sickOn(2)).containsExactly(new SickNode(NodeId.of(1), Symptom.SNAPSHOT_NOT_ENCODED));
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotVouchForWhatItHasMissed(final boolean isOnNextRing) {
        check(3, IN_MEMORY, () -> {
            cluster.blockReplicas(3).await(maps.on(2).closeAsync(), LIMIT);
            final ReplicatedMap<String, String> second = ReplicatedMap.open(cluster.totemic(2), "orders", IN_MEMORY);
            cluster.runFor(A_WHILE);
            writeInTime(1, "new");

            cluster.await(maps.on(1).closeAsync().thenCombine(second.closeAsync(), (one, other) -> one), LIMIT);
            ReplicatedMap.open(cluster.totemic(1), "orders", IN_MEMORY);
            ReplicatedMap.open(cluster.totemic(2), "orders", IN_MEMORY);
            if (isOnNextRing) {
                causeRound(2);
            }
            cluster.unblockReplicas(3).runFor(A_WHILE);

            assertThat(NodeServices.of(cluster.totemic(3))
                            .registry()
                            .reasonOf("totemic.map/orders")
                            .orElse("it serves"))
                    .contains("the most recent state was lost");
        });
    }

    @Test
    void shouldPassALockOnOnlyAfterItsHolderWasWarned() {
        check(3, IN_MEMORY, () -> {
            final Locks waiter = Locks.open(cluster.totemic(1), "jobs");
            final Locks holder = Locks.open(cluster.totemic(3), "jobs");
            final Locks.Held held = (Locks.Held) cluster.await(holder.acquire("job", Mode.EXCLUSIVE, LIMIT), LIMIT);
            cluster.blockReplicas(3);
            final CompletableFuture<Locks.Held> next = waiter.acquire("job", Mode.EXCLUSIVE, LIMIT)
                    .thenApply(Locks.Held.class::cast)
                    .toCompletableFuture();
            Locks.open(cluster.totemic(2), "jobs");

            cluster.runUntil(() -> !held.isHeld(), GAP_MAX).await(held.whenSuspended(), Duration.ofMillis(10));
            cluster.runFor(Duration.ofMillis(990));
            assertThat(next).isNotDone();

            assertThat(cluster.await(next, GAP_MAX).token()).isGreaterThan(held.token());
            cluster.unblockReplicas(3).await(held.whenLost(), LIMIT);
        });
    }

    /** A holder continues through a change of the ring because the others need its report. Now they do not. */
    @Test
    void shouldWarnAHolderWhoseReplicaHasMissedTheNewRing() {
        check(3, IN_MEMORY, () -> {
            final ServicePerNode<Locks> locks = cluster.openOnEach(node -> Locks.open(node, "jobs"));
            final Locks.Held held =
                    (Locks.Held) cluster.await(locks.on(3).acquire("job", Mode.EXCLUSIVE, LIMIT), LIMIT);
            cluster.blockReplicas(3);
            causeRound(2);

            cluster.await(locks.on(1).acquire("job", Mode.EXCLUSIVE, LIMIT), LIMIT);

            assertThat(held.whenSuspended()).isDone();
        });
    }

    @Test
    void shouldNotKeepItsNodeFromLeaving() {
        check(
                3,
                IN_MEMORY,
                () -> cluster.blockReplicas(3)
                        .leave(3)
                        .runUntil(() -> !cluster.view(3).isUp(), LIMIT));
    }

    @Test
    void shouldNameADiskThatFailsUntilItWorks() {
        check(3, IN_MEMORY.durable(), () -> {
            cluster.failDurableWrites(2);
            writeInTime(1, "new");

            cluster.runFor(Duration.ofSeconds(1));
            assertThat(sickOn(3)).containsExactly(new SickNode(NodeId.of(2), Symptom.REPLICA_NOT_STORED));
            cluster.heal().runFor(A_WHILE);
            assertThat(sickOn(3)).isEmpty();
        });
    }

    @Test
    void shouldServeAMapThatAMajorityHasOpenedAgain() {
        check(3, IN_MEMORY.durable(), () -> {
            cluster.kill(3).runFor(A_WHILE);
            cluster.await(maps.on(1).closeAsync().thenCombine(maps.on(2).closeAsync(), (one, other) -> one), LIMIT);

            final ReplicatedMap<String, String> again =
                    ReplicatedMap.open(cluster.totemic(1), "orders", IN_MEMORY.durable());
            ReplicatedMap.open(cluster.totemic(2), "orders", IN_MEMORY.durable());

            assertThat(cluster.await(again.get("key"), GAP_MAX).orElseThrow().value())
                    .isEqualTo("old");
        });
    }

    @Test
    void shouldAdmitABannedNodeWhoseDiskIsNeeded() {
        check(3, IN_MEMORY.durable(), () -> {
            for (int ban = 0; ban < 2; ban++) {
                cluster.awaitOneRing(LIMIT);
                for (int stall = 0; stall < 30 && cluster.view(1).members().size() == 3; stall++) {
                    cluster.pause(3, Duration.ofMillis(400)).runFor(Duration.ofMillis(800));
                }
            }
            cluster.runFor(Duration.ofSeconds(1)).expectMembers(nodes(1, 2), 1).failDurableWrites(2);

            writeInTime(1, "new");
        });
    }
}
