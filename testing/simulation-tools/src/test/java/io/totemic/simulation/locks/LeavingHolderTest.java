/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.locks;

import static io.totemic.lock.LockTable.Mode.EXCLUSIVE;
import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.lock.Locks.Attempt;
import io.totemic.lock.Locks.Held;
import io.totemic.lock.Locks.NotHeld;
import io.totemic.lock.engine.LockType;
import io.totemic.protocol.NodeId;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;

/** What is still in use does not pass on when its node leaves, or its service is closed. */
final class LeavingHolderTest {
    private static final Duration SOON = Duration.ofMillis(500);
    private static final Duration A_WHILE = Duration.ofSeconds(10);

    private Locks locks;
    private Held held;
    private CompletionStage<Attempt> next;

    private void hold(final SimulatedCluster cluster) {
        final PerNode<LockTable.Command> tables = cluster.spawnOnEach("table", node -> LockTable.create(node, "it"));
        // After a restart, the table must wait for the holders from before.
        cluster.start()
                .awaitOneRing()
                .runFor(SOON)
                .crash(1)
                .crash(2)
                .crash(3)
                .start()
                .awaitOneRing();
        locks = LockType.handleOf(tables.on(1));
        final NotHeld early = (NotHeld) cluster.await(locks.acquireWithin("a", EXCLUSIVE, SOON), A_WHILE);
        assertThat(early.reason()).isEqualTo(LockTable.Reason.NOT_SERVING);
        assertThat(early.isTakeoverPending()).isTrue();
        held = (Held) cluster.await(locks.acquire("a", EXCLUSIVE, null), A_WHILE);
        next = LockType.handleOf(tables.on(2)).acquire("a", EXCLUSIVE, null);
    }

    @SimulatedTest(seeds = 6)
    @Tag("full")
    @Tag("virtual")
    void shouldWaitForTheRelease(final SimulatedCluster cluster) {
        hold(cluster);
        final CompletionStage<?> over =
                cluster.seed() % 2 == 0 ? cluster.totemic(1).leave() : locks.closeAsync();
        cluster.runFor(A_WHILE);
        assertThat(held.isHeld()).isFalse();
        assertThat(held.whenLost()).isDone();
        assertThat(next).isNotDone();
        held.close();
        assertThat(cluster.await(next, SOON)).isInstanceOf(Held.class);
        cluster.await(over, A_WHILE);
    }

    @SimulatedTest(seeds = 2, totem = "totemic.silence: 400")
    @Tag("full")
    @Tag("virtual")
    void shouldNotCountAsEndedIfAHolderRemains(final SimulatedCluster cluster) {
        hold(cluster);
        cluster.await(cluster.totemic(1).leave(), A_WHILE.multipliedBy(3));
        cluster.awaitRing(A_WHILE, 2, 3).runFor(SOON);
        assertThat(cluster.totemic(2).hasEnded(NodeId.of(1))).isFalse();
        assertThat(next).isNotDone();
        assertThat(cluster.await(next, A_WHILE)).isInstanceOf(Held.class);
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldGrantAtOnceOnTheOnlyNode(final SimulatedCluster cluster) {
        final PerNode<LockTable.Command> tables = cluster.spawnOnEach("table", node -> LockTable.create(node, "it"));
        cluster.start();
        assertThat(cluster.await(LockType.handleOf(tables.on(1)).acquire("a", EXCLUSIVE, Duration.ZERO), SOON))
                .isInstanceOf(Held.class);
    }
}
