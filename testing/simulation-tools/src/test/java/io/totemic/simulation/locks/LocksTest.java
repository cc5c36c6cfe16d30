/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.locks;

import static io.totemic.lock.LockTable.Mode.EXCLUSIVE;
import static io.totemic.lock.LockTable.Mode.SHARED;
import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.lock.LockTable;
import io.totemic.lock.LockTable.Reason;
import io.totemic.lock.Locks;
import io.totemic.lock.Locks.Attempt;
import io.totemic.lock.Locks.Held;
import io.totemic.lock.Locks.NotHeld;
import io.totemic.lock.engine.LockType;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;

/** The locks of a table for code that is no actor. */
final class LocksTest {

    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration A_WHILE = Duration.ofSeconds(15);

    @SimulatedTest(nodes = 3, seeds = 3)
    void shouldGrantRefuseAndRelease(final SimulatedCluster cluster) {
        final PerNode<LockTable.Command> tables = tables(cluster);
        final Held held = (Held) await(cluster, locks(tables, 1).acquire("a", EXCLUSIVE, null));
        assertThat(held.isHeld()).isTrue();
        assertThat(held.key()).isEqualTo("a");
        assertThat(await(cluster, locks(tables, 2).acquire("a", SHARED, Duration.ZERO)))
                .isEqualTo(new NotHeld(Reason.BUSY, ""));
        assertThat(isDone(held.whenWanted())).isFalse();

        final CompletionStage<Attempt> next = locks(tables, 2).acquire("a", SHARED, null);
        assertThat(await(cluster, held.whenWanted())).isEqualTo(SHARED);
        final CompletionStage<?> released = held.release();
        assertThat(held.isHeld()).isFalse();

        assertThat(((Held) await(cluster, next)).token()).isGreaterThan(held.token());
        await(cluster, released);
        assertThat(isDone(held.whenLost())).isFalse();
    }

    @SimulatedTest(nodes = 3, seeds = 3)
    @Tag("full")
    @Tag("virtual")
    void shouldNotBeHeldWithoutQuorum(final SimulatedCluster cluster) {
        final PerNode<LockTable.Command> tables = tables(cluster);
        final Held held = (Held) await(cluster, locks(tables, 1).acquire("a", EXCLUSIVE, SOON));
        final CompletionStage<Attempt> next = locks(tables, 2).acquire("a", EXCLUSIVE, null);
        cluster.runFor(SOON).partition(nodes(1), nodes(2, 3));

        cluster.runUntil("the other one is granted the lock", () -> isDone(next), A_WHILE.multipliedBy(2));
        assertThat(held.isHeld()).isFalse();
        assertThat(isDone(held.whenLost())).as("not known yet").isFalse();

        cluster.settle();
        assertThat(isDone(held.whenLost())).isTrue();
        assertThat(isDone(held.release())).isTrue();
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldRefuseWrongCalls(final SimulatedCluster cluster) {
        final Locks locks = locks(tables(cluster), 1);

        assertThatThrownBy(() -> locks.acquire("", SHARED, null))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("the key of a lock has 0 characters, must have 1 to 1024");
        assertThatThrownBy(() -> locks.acquire("a", SHARED, Duration.ofMillis(-1)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("the timeout is PT-0.001S, must not be negative");
    }

    private static PerNode<LockTable.Command> tables(final SimulatedCluster cluster) {
        final PerNode<LockTable.Command> tables = cluster.spawnOnEach("table", node -> LockTable.create(node, "it"));
        cluster.start().awaitOneRing().runFor(A_WHILE);
        return tables;
    }

    private static Locks locks(final PerNode<LockTable.Command> tables, final int node) {
        return LockType.handleOf(tables.on(node));
    }

    private static <T> T await(final SimulatedCluster cluster, final CompletionStage<T> stage) {
        cluster.runUntil("it is complete", () -> isDone(stage), A_WHILE);
        return stage.toCompletableFuture().join();
    }

    private static boolean isDone(final CompletionStage<?> stage) {
        return stage.toCompletableFuture().isDone();
    }
}
