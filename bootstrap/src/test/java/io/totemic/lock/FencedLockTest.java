/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.embedded.EmbeddedNode;
import io.totemic.lock.LockTable.Mode;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The contract of the JDK's locks, on one real node. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@SuppressWarnings("LockNotBeforeTry") // the order of locking and unlocking is what is tested
final class FencedLockTest {

    private static final int CALLBACK_THREADS = 64;

    private static EmbeddedNode node;

    @BeforeAll
    static void start() {
        node = EmbeddedNode.startAlone();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void shouldGrantAFreeLockWithAnyTimeout() throws InterruptedException {
        for (int i = 0; i < 200; i++) {
            final FencedLock lock = node.lock("free " + i);
            assertThat(lock.tryLock(i, TimeUnit.MICROSECONDS)).isTrue();
            lock.unlock();
        }
    }

    @Test
    void shouldRefuseATakenLockAfterTheTimeout() throws InterruptedException {
        try (Locks.Held other = held(request("taken", Mode.EXCLUSIVE))) {
            final long beganNs = System.nanoTime();

            assertThat(node.lock(other.key()).tryLock(100, TimeUnit.MILLISECONDS))
                    .isFalse();

            assertThat(Duration.ofNanos(System.nanoTime() - beganNs))
                    .isBetween(Duration.ofMillis(100), Duration.ofSeconds(4));
        }
    }

    @Test
    void shouldAdmitReadersButNoWriterAfterADowngrade() {
        final FencedReadWriteLock lock = node.locks().readWriteLock("downgraded");
        lock.writeLock().lock();
        final Place ofWriter = lock.writeLock().token();
        final CompletableFuture<Locks.Attempt> reader = request("downgraded", Mode.SHARED);
        final CompletableFuture<Locks.Attempt> writer = request("downgraded", Mode.EXCLUSIVE);
        awaitUntil(() ->
                node.locks().state("downgraded").toCompletableFuture().join().waiting() >= 2);

        lock.readLock().lock();
        lock.writeLock().unlock();

        try (Locks.Held shared = held(reader)) {
            assertThat(shared.token())
                    .isGreaterThan(ofWriter)
                    .isEqualTo(lock.readLock().token());
            shared.release().toCompletableFuture().join();
        }
        assertThat(lock.writeLock().tryLock()).as("an upgrade").isFalse();
        assertThat(lock.writeLock().isHeldByCurrentThread()).isFalse();
        assertThat(lock.readLock().isHeldByCurrentThread()).isTrue();
        assertThat(writer).isNotDone();
        lock.readLock().unlock();
        held(writer).close();
    }

    @Test
    void shouldNeedNoThreadForCallbacks() throws InterruptedException {
        final CountDownLatch areBusy = new CountDownLatch(CALLBACK_THREADS);
        final Semaphore mayEnd = new Semaphore(0);
        final Locks.Held gate = held(request("gate", Mode.EXCLUSIVE));
        for (int i = 0; i < CALLBACK_THREADS; i++) {
            final var unused = request("gate", Mode.SHARED).thenAccept(attempt -> {
                ((Locks.Held) attempt).close();
                areBusy.countDown();
                mayEnd.acquireUninterruptibly();
            });
        }
        gate.close();
        try {
            areBusy.await();
            final FencedReadWriteLock lock = node.locks().readWriteLock("beside callbacks");

            assertThat(lock.writeLock().tryLock(200, TimeUnit.MILLISECONDS)).isTrue();
            lock.readLock().lock();
            lock.writeLock().unlock();
            lock.readLock().unlock();

            assertThat(lock.readLock().getHoldCount()).isZero();
        } finally {
            mayEnd.release(CALLBACK_THREADS);
        }
    }

    @Test
    void shouldThrowInsteadOfCallingALockOfAClosedTableTaken() {
        final Locks locks = Locks.open(node.totemic(), "closed");
        final FencedLock lock = locks.reentrantLock("a");
        lock.lock();

        locks.close();

        assertThat(lock.isHeldByCurrentThread()).isFalse();
        assertThatThrownBy(lock::tryLock)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("closed");
        assertThatThrownBy(() -> lock.tryLock(1, TimeUnit.SECONDS)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(lock::unlock).isInstanceOf(LockLostException.class);
    }

    @Test
    void shouldReturnToTheLostSectionAfterANestedOne() {
        final FencedLock lock = node.lock("nested");
        lock.lock();
        lock.lock();
        final Place outer = lock.token();
        lose("nested");

        for (int losses = 0; losses < 2; losses++) {
            assertThat(lock.isHeldByCurrentThread()).isFalse();
            lock.lock();
            assertThat(lock.token()).isGreaterThan(outer);
            assertThat(lock.getHoldCount()).isEqualTo(1);
            lose("nested");
        }
        assertThat(lock.isHeldByCurrentThread()).isFalse();
        lock.lock();
        lock.unlock();

        held(request("nested", Mode.EXCLUSIVE)).close();
        for (int count = 4; count > 0; count--) {
            assertThat(lock.getHoldCount()).isEqualTo(count);
            assertThat(lock.isHeldByCurrentThread()).isFalse();
            assertThatThrownBy(lock::token).isInstanceOf(LockLostException.class);
            assertThatThrownBy(lock::unlock).isInstanceOf(LockLostException.class);
        }
        assertThatThrownBy(lock::unlock).isExactlyInstanceOf(IllegalMonitorStateException.class);
    }

    @Test
    void shouldLeaveALostWriteLockInsideANewReadLock() {
        final FencedReadWriteLock lock = node.locks().readWriteLock("crossed");
        lock.writeLock().lock();
        lose("crossed");
        assertThat(lock.writeLock().isHeldByCurrentThread()).isFalse();

        lock.readLock().lock();

        assertThat(lock.writeLock().isHeldByCurrentThread()).isFalse();
        assertThatThrownBy(lock.writeLock()::unlock).isInstanceOf(LockLostException.class);
        assertThat(lock.readLock().isHeldByCurrentThread()).isTrue();
        lock.readLock().unlock();
        assertThat(lock.writeLock().getHoldCount()).isZero();
        held(request("crossed", Mode.EXCLUSIVE)).close();
    }

    @Test
    void shouldWaitForTheEndOfADoubtOnlyWithUntimedReentry() throws InterruptedException {
        final FencedLock lock = node.lock("in doubt");
        lock.lock();
        final Caller caller = callerOf("in doubt");
        final Caller.Tenure confirmed = caller.tenure();
        // As while the ring changes: the lock is granted, but not confirmed.
        caller.confirm(new Caller.Tenure(
                confirmed.lease(),
                confirmed.ring(),
                new AtomicBoolean(false),
                confirmed.absences(),
                confirmed.absence()));

        assertThat(lock.tryLock()).isFalse();
        CompletableFuture.delayedExecutor(1_300, TimeUnit.MILLISECONDS).execute(() -> caller.confirm(confirmed));
        assertThat(lock.withUntimedReentry().tryLock(1, TimeUnit.MILLISECONDS)).isTrue();

        assertThat(lock.getHoldCount()).isEqualTo(2);
        lock.unlock();
        lock.withUntimedReentry().unlock();
        try (Locks.Held other = held(request("in doubt", Mode.EXCLUSIVE))) {
            assertThat(node.lock(other.key()).withUntimedReentry().tryLock()).isFalse();
        }
    }

    /** A single node loses no lock by itself. {@code ClusterLockTest} has real losses. */
    private static void lose(final String key) {
        callerOf(key).revoke();
    }

    private static Caller callerOf(final String key) {
        return node.locks().holdsOfThread().get(key).held().caller();
    }

    private static CompletableFuture<Locks.Attempt> request(final String key, final Mode mode) {
        return node.locks().acquire(key, mode, null).toCompletableFuture();
    }

    private static Locks.Held held(final CompletableFuture<Locks.Attempt> attempt) {
        return (Locks.Held) attempt.join();
    }
}
