/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.lock.FencedLock;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.protocol.NodeId;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.LinkConditions;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;

/** An unlock returns before the other nodes know of it, and no caller can tell. */
@SuppressWarnings("LockNotBeforeTry") // the moment of each unlock is what is tested
final class UnlockTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final CompletableFuture<Void> locked = new CompletableFuture<>();
    private final CompletableFuture<Void> mayUnlock = new CompletableFuture<>();
    private final CompletableFuture<Void> unlocked = new CompletableFuture<>();

    /** Node 3 holds the lock, and its messages take long. Node 1 has made the last calls. */
    private void holdOnNode3(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        cluster.startThread(3, "holder", totemic -> {
            totemic.lock("k").lock();
            locked.complete(null);
            mayUnlock.join();
            totemic.lock("k").unlock();
            unlocked.complete(null);
        });
        cluster.await(locked, MINUTE);
        assertThat(isFreeOn(cluster, 1, lock -> lock.tryLock())).isFalse();
        cluster.runFor(Duration.ofMillis(cluster.random().nextInt(1_000)));
        cluster.degrade(nodes(3), cluster.all(), LinkConditions.CALM.delaying(5_000_000, 4_000_000));
    }

    private interface Attempt {
        boolean on(FencedLock lock) throws InterruptedException;
    }

    private static boolean isFreeOn(final SimulatedCluster cluster, final int node, final Attempt attempt) {
        final AtomicBoolean isFree = new AtomicBoolean();
        cluster.await(
                cluster.startThread(node, "other", totemic -> {
                    isFree.set(attempt.on(totemic.lock("k")));
                    if (isFree.get()) {
                        totemic.lock("k").unlock();
                    }
                }),
                MINUTE);
        return isFree.get();
    }

    private void unlock(final SimulatedCluster cluster) {
        final Duration began = cluster.now();
        mayUnlock.complete(null);
        cluster.await(unlocked, MINUTE);
        assertThat(cluster.now().minus(began)).isLessThan(Duration.ofMillis(2));
    }

    @SimulatedTest(seeds = 8)
    void shouldFindTheLockFreeOnAnyNode(final SimulatedCluster cluster) {
        holdOnNode3(cluster);
        unlock(cluster);

        assertThat(isFreeOn(cluster, (int) (cluster.seed() % 3) + 1, lock -> lock.tryLock()))
                .isTrue();
    }

    @SimulatedTest(seeds = 6)
    void shouldFindItFreeHoweverShortTheTimeout(final SimulatedCluster cluster) {
        holdOnNode3(cluster);
        unlock(cluster);

        assertThat(isFreeOn(cluster, 1, lock -> lock.tryLock(1, TimeUnit.MILLISECONDS)))
                .isTrue();
    }

    @SimulatedTest(seeds = 4)
    void shouldFindItFreeAlthoughASlowWriteFollowsTheUnlock(final SimulatedCluster cluster) {
        final var map = cluster.start().awaitOneRing().coordinator(1).map("m", String.class, Long.class);
        cluster.await(map.put("k", 0L), MINUTE);
        cluster.all().forEach(node -> cluster.act(new Action.SlowDisk(node, 200_000_000L)));

        assertThat(isFreeOn(cluster, 1, lock -> {
                    lock.lock();
                    lock.unlock();
                    final var _ = map.put("k", 1L);
                    return lock.tryLock();
                }))
                .isTrue();
    }

    @SimulatedTest(seeds = 2)
    void shouldFindItFreeOnAClient(final SimulatedCluster cluster) {
        cluster.keepOn(1, 2, 3);
        holdOnNode3(cluster);
        final SimulatedClient client = cluster.client(1);
        assertThat(cluster.await(client.totemic().acquire("k", LockTable.Mode.EXCLUSIVE, Duration.ZERO), MINUTE))
                .isInstanceOf(Locks.NotHeld.class);
        unlock(cluster);

        assertThat(cluster.await(client.totemic().acquire("k", LockTable.Mode.EXCLUSIVE, Duration.ZERO), MINUTE))
                .isInstanceOf(Locks.Held.class);
    }

    @SimulatedTest(seeds = 2)
    void shouldRefuseAHeldLockAsSoonAsItsNodeHasAnswered(final SimulatedCluster cluster) {
        holdOnNode3(cluster);
        final Duration began = cluster.now();

        assertThat(isFreeOn(cluster, 2, lock -> lock.tryLock())).isFalse();
        assertThat(cluster.now().minus(began)).isLessThan(Duration.ofMillis(90));
        unlock(cluster);
    }

    @SimulatedTest(seeds = 2)
    void shouldKeepATimeoutWhileTheNodeOfTheHolderIsSilent(final SimulatedCluster cluster) {
        holdOnNode3(cluster);
        final AtomicBoolean isFree = new AtomicBoolean(true);
        final var attempt = cluster.startThread(
                1, "other", totemic -> isFree.set(totemic.lock("k").tryLock(300, TimeUnit.MILLISECONDS)));
        cluster.runFor(Duration.ofMillis(250)).pause(3, Duration.ofMillis(400));

        cluster.await(attempt, Duration.ofMillis(300));
        assertThat(isFree).isFalse();
        mayUnlock.complete(null);
        cluster.await(unlocked, MINUTE);
    }

    /** The budget counts all three nodes, on links like those of one host. */
    @SimulatedTest(seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldKeepTheBudgetOfAFreeLock(final SimulatedCluster cluster) {
        final int calls = 600;
        final AtomicInteger taken = new AtomicInteger();
        cluster.start()
                .awaitOneRing()
                .degrade(cluster.all(), cluster.all(), LinkConditions.CALM.delaying(40_000, 10_000));
        final var worker = cluster.startThread(2, "worker", totemic -> {
            final FencedLock lock = totemic.lock("k");
            while (taken.incrementAndGet() < 2 * calls) {
                lock.lock();
                lock.unlock();
            }
        });
        cluster.runUntil(() -> taken.get() >= calls, MINUTE);
        final double left = 2.0 * calls - taken.get();
        final long frames = cluster.carriedFrames();
        final long messages = cluster.handledMessages();

        cluster.await(worker, MINUTE);

        assertThat((cluster.carriedFrames() - frames) / left).isBetween(1.0, 4.1);
        assertThat((cluster.handledMessages() - messages) / left).isBetween(1.0, 30.0);
    }

    @SimulatedTest(seeds = 2)
    void shouldSendTheReleaseBeforeItsNodeLeaves(final SimulatedCluster cluster) {
        holdOnNode3(cluster);
        unlock(cluster);
        cluster.await(cluster.totemic(3).leave(), MINUTE);
        cluster.awaitRing(MINUTE, 1, 2).runFor(Duration.ofMillis(100));

        assertThat(isFreeOn(cluster, 1, lock -> lock.tryLock())).isTrue();
    }

    @SimulatedTest(seeds = 1)
    @MixedWith(Level.V0_6)
    void shouldWaitForTheReleaseBesideANodeOfThePreviousRelease(final SimulatedCluster cluster) {
        cluster.act(new Action.Build(NodeId.of(1), Level.V0_6));
        holdOnNode3(cluster);
        mayUnlock.complete(null);
        cluster.runFor(Duration.ofMillis(1));
        assertThat(unlocked).isNotDone();
        cluster.await(unlocked, MINUTE);

        assertThat(isFreeOn(cluster, 1, lock -> lock.tryLock())).isTrue();
    }
}
