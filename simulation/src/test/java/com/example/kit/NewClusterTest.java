/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.lock.FencedLock;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import org.junit.jupiter.api.Tag;

/** The first lock waits only if somebody may have held it before. */
final class NewClusterTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration AT_ONCE = Duration.ofMillis(100);

    private static Duration timeToLock(final SimulatedCluster cluster, final int node) {
        final Duration began = cluster.now();
        cluster.await(
                cluster.startThread(node, "first", totemic -> {
                    final FencedLock lock = totemic.lock("k");
                    lock.lock();
                    try {
                        assertThat(lock.token()).isNotNull();
                    } finally {
                        lock.unlock();
                    }
                }),
                MINUTE);
        return cluster.now().minus(began);
    }

    @SimulatedTest(seeds = 8)
    @Tag("full")
    @Tag("virtual")
    void shouldGrantItsFirstLockAtOnce(final SimulatedCluster cluster) {
        final Duration apart = AT_ONCE.multipliedBy(cluster.seed() / 2);
        cluster.start(1).runFor(apart).start(2).runFor(apart).start(3).awaitOneRing();
        cluster.runFor(Duration.ofSeconds(cluster.seed() % 2 * 30));

        assertThat(timeToLock(cluster, 2)).isLessThan(AT_ONCE);
    }

    @SimulatedTest(seeds = 2)
    void shouldGrantAClientItsFirstLockAtOnce(final SimulatedCluster cluster) {
        cluster.keepOn(Duration.ofSeconds(10), 1, 2, 3).start().awaitOneRing();
        final Duration began = cluster.now();

        assertThat(cluster.await(cluster.client(1).totemic().acquire("k", LockTable.Mode.EXCLUSIVE, MINUTE), MINUTE))
                .isInstanceOf(Locks.Held.class);
        assertThat(cluster.now().minus(began)).isLessThan(AT_ONCE.multipliedBy(5));
    }

    @SimulatedTest(seeds = 2)
    void shouldWaitAfterARestartOfAll(final SimulatedCluster cluster) {
        timeToLock(cluster.start().awaitOneRing(), 1);
        cluster.crash(1, 2, 3).start().awaitOneRing();

        assertThat(timeToLock(cluster, 2)).isGreaterThan(Duration.ofSeconds(1));
    }

    @SimulatedTest(seeds = 2)
    @Tag("full")
    @Tag("virtual")
    void shouldWaitIfAnEarlierTableOfThatNameHasEnded(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        final Locks earlier = Locks.open(cluster.totemic(1), "it");
        cluster.await(earlier.acquire("k", LockTable.Mode.EXCLUSIVE, MINUTE), MINUTE);
        cluster.await(earlier.closeAsync(), MINUTE.multipliedBy(2));
        final Duration began = cluster.now();

        cluster.await(Locks.open(cluster.totemic(2), "it").acquire("k", LockTable.Mode.EXCLUSIVE, MINUTE), MINUTE);

        assertThat(cluster.now().minus(began)).isGreaterThan(Duration.ofSeconds(1));
    }

    @SimulatedTest(seeds = 2)
    void shouldWaitIfTheTableOfAHolderIsBlocked(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        final Locks.Held held = (Locks.Held) cluster.await(
                Locks.open(cluster.totemic(1), "it").acquire("k", LockTable.Mode.EXCLUSIVE, MINUTE), MINUTE);
        cluster.blockReplicas(1);
        final var next = Locks.open(cluster.totemic(2), "it").acquire("k", LockTable.Mode.EXCLUSIVE, MINUTE);
        cluster.runUntil(() -> !held.isHeld(), MINUTE).runFor(Duration.ofSeconds(1));

        assertThat(next).isNotDone();
        assertThat(cluster.await(next, MINUTE)).isInstanceOf(Locks.Held.class);
    }
}
