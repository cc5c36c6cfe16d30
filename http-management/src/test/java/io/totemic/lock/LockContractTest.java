/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.client.Coordinator;
import io.totemic.client.Losses;
import io.totemic.client.TotemicClient;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.engine.NodeLosses;
import io.totemic.management.ClientSite;
import io.totemic.replicated.Place;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract of locks, with and without blocking, on a real node and on its client. */
@Tag("full")
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@SuppressWarnings("LockNotBeforeTry") // the order of locking and unlocking is what is tested
final class LockContractTest {

    private static final int CALLBACK_THREADS = 64;

    private static EmbeddedNode node;
    private static TotemicClient client;

    @BeforeAll
    static void start(@TempDir final Path directory) throws Exception {
        final ClientSite site = new ClientSite(directory);
        node = site.node;
        client = site.client().connect();
    }

    static List<Coordinator> subjects() {
        return List.of(node, client);
    }

    @AfterAll
    static void stop() {
        client.close();
        node.close();
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("subjects")
    void shouldGrantAFreeLockWithAnyTimeout(final Coordinator subject) throws InterruptedException {
        for (int i = 0; i < 200; i++) {
            final FencedLock lock = subject.lock("free " + i);
            assertThat(lock.tryLock(i, TimeUnit.MICROSECONDS)).isTrue();
            lock.unlock();
        }
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("subjects")
    void shouldRefuseATakenLockAfterTheTimeout(final Coordinator subject) throws InterruptedException {
        try (Locks.Held other = held(request("taken", Mode.EXCLUSIVE))) {
            final long beganNs = System.nanoTime();

            assertThat(subject.lock(other.key()).tryLock(100, TimeUnit.MILLISECONDS))
                    .isFalse();

            assertThat(Duration.ofNanos(System.nanoTime() - beganNs))
                    .isBetween(Duration.ofMillis(100), Duration.ofSeconds(4));
        }
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("subjects")
    void shouldAdmitReadersButNoWriterAfterADowngrade(final Coordinator subject) {
        final FencedReadWriteLock lock = subject.readWriteLock("downgraded");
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

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("subjects")
    void shouldNeedNoThreadForCallbacks(final Coordinator subject) throws InterruptedException {
        final CountDownLatch areBusy = new CountDownLatch(CALLBACK_THREADS);
        final Semaphore mayEnd = new Semaphore(0);
        final Locks.Held gate = held(request("gate", Mode.EXCLUSIVE));
        for (int i = 0; i < CALLBACK_THREADS; i++) {
            final var _ = request("gate", Mode.SHARED).thenAccept(attempt -> {
                ((Locks.Held) attempt).close();
                areBusy.countDown();
                mayEnd.acquireUninterruptibly();
            });
        }
        gate.close();
        try {
            areBusy.await();
            final FencedReadWriteLock lock = subject.readWriteLock("beside callbacks");

            assertThat(lock.writeLock().tryLock(200, TimeUnit.MILLISECONDS)).isTrue();
            lock.readLock().lock();
            lock.writeLock().unlock();
            lock.readLock().unlock();

            assertThat(lock.readLock().getHoldCount()).isZero();
        } finally {
            mayEnd.release(CALLBACK_THREADS);
        }
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("subjects")
    void shouldReturnToTheLostSectionAfterANestedOne(final Coordinator subject) {
        final FencedLock lock = subject.lock("nested");
        lock.lock();
        lock.lock();
        final Place outer = lock.token();
        lose(subject, "nested");

        for (int losses = 0; losses < 2; losses++) {
            assertThat(lock.isHeldByCurrentThread()).isFalse();
            lock.lock();
            assertThat(lock.token()).isGreaterThan(outer);
            assertThat(lock.getHoldCount()).isEqualTo(1);
            lose(subject, "nested");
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

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("subjects")
    void shouldLeaveALostWriteLockInsideANewReadLock(final Coordinator subject) {
        final FencedReadWriteLock lock = subject.readWriteLock("crossed");
        lock.writeLock().lock();
        lose(subject, "crossed");
        assertThat(lock.writeLock().isHeldByCurrentThread()).isFalse();

        lock.readLock().lock();

        assertThat(lock.writeLock().isHeldByCurrentThread()).isFalse();
        assertThatThrownBy(lock.writeLock()::unlock).isInstanceOf(LockLostException.class);
        assertThat(lock.readLock().isHeldByCurrentThread()).isTrue();
        lock.readLock().unlock();
        assertThat(lock.writeLock().getHoldCount()).isZero();
        held(request("crossed", Mode.EXCLUSIVE)).close();
    }

    /** A single node loses no lock by itself. {@code ClusterLockTest} has real losses. */
    private static void lose(final Coordinator subject, final String key) {
        final LockGrant grant = subject.lock(key).entered().held();
        if (subject instanceof EmbeddedNode) {
            NodeLosses.revoke(grant);
        } else {
            Losses.revoke(grant);
        }
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("subjects")
    void shouldAcquireWithoutBlocking(final Coordinator subject) {
        final String key = "acquired";
        final Locks.Held first = held(subject.acquire(key, Mode.EXCLUSIVE, null).toCompletableFuture());
        assertThat(first.key()).isEqualTo(key);
        assertThat(first.isHeld()).isTrue();
        assertThat(first.trouble()).isEmpty();
        for (final Coordinator rival : subjects()) {
            assertThat(rival.lock(key).tryLock()).isFalse();
            assertThat(rival.acquire(key, Mode.SHARED, Duration.ZERO)
                            .toCompletableFuture()
                            .join())
                    .isInstanceOfSatisfying(Locks.NotHeld.class, refused -> {
                        assertThat(refused.reason()).isEqualTo(LockTable.Reason.BUSY);
                        assertThat(refused.explanation()).contains("others hold the lock");
                    });
        }
        subject.acquire(key, Mode.EXCLUSIVE, null).toCompletableFuture().cancel(false);
        final var next = subject.acquire(key, Mode.EXCLUSIVE, null).toCompletableFuture();

        first.release().toCompletableFuture().join();

        assertThat(first.isHeld()).isFalse();
        try (Locks.Held second = held(next)) {
            assertThat(second.token()).isGreaterThan(first.token());
            final var reader = request(key, Mode.SHARED);
            second.downgrade();
            held(reader).close();
            assertThat(second.isHeld()).isTrue();
        }
        assertThat(first.whenLost().toCompletableFuture()).isNotDone();
        assertThatThrownBy(() -> subject.acquire("", Mode.SHARED, null)).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldEndWhatWasAcquiredWhenItIsClosed(final boolean isClient, @TempDir final Path directory)
            throws Exception {
        final ClientSite site = new ClientSite(directory);
        try (EmbeddedNode own = site.node) {
            final Coordinator subject = isClient ? site.client().connect() : own;
            final Locks.Held held =
                    held(subject.acquire("a", Mode.EXCLUSIVE, null).toCompletableFuture());
            final var waiting = subject.acquire("a", Mode.EXCLUSIVE, null);
            final var trouble = held.whenLost().thenApply(lost -> {
                held.close();
                return held.trouble();
            });

            subject.close();

            assertThat(trouble.toCompletableFuture().join()).get().asString().contains("closed");
            for (final var request : List.of(waiting, subject.acquire("b", Mode.SHARED, null))) {
                assertThat(request.toCompletableFuture().join())
                        .isEqualTo(new Locks.NotHeld(LockTable.Reason.NOT_SERVING, ""));
            }
        }
    }

    private static CompletableFuture<Locks.Attempt> request(final String key, final Mode mode) {
        return node.locks().acquire(key, mode, null).toCompletableFuture();
    }

    private static Locks.Held held(final CompletableFuture<Locks.Attempt> attempt) {
        return (Locks.Held) attempt.join();
    }
}
