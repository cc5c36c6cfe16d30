/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Regression: pools started threads as they went, so a host without any to give ended the node. */
final class ThreadPoolsTest {
    private static final long LIMIT_S = 20;

    private final AtomicBoolean isShort = new AtomicBoolean();
    private final AtomicInteger asked = new AtomicInteger();

    private void askForThread() {
        asked.incrementAndGet();
        if (isShort.get()) {
            throw new OutOfMemoryError("unable to create native thread: possibly out of memory");
        }
    }

    private ElasticPool elastic() {
        return new ElasticPool("a test", 1, 2, task -> {
            askForThread();
            return new Thread(task);
        });
    }

    private static void block(final ExecutorService pool, final CompletableFuture<Void> until) throws Exception {
        final CountDownLatch begun = new CountDownLatch(1);
        pool.execute(() -> {
            begun.countDown();
            until.join();
        });
        assertThat(begun.await(LIMIT_S, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void shouldLetATaskWaitForAKeptThreadIfNoOtherCanBeHad() throws Exception {
        final ElasticPool pool = elastic();
        isShort.set(true);
        final CompletableFuture<Void> released = new CompletableFuture<>();
        block(pool, released);
        final CompletableFuture<Void> second = CompletableFuture.runAsync(() -> {}, pool);
        assertThat(second).isNotDone();

        released.complete(null);
        second.get(LIMIT_S, TimeUnit.SECONDS);
        pool.shutdown();
    }

    @Test
    void shouldRunATaskOnItsCallerOnlyWhileNoThreadCanBeHad() throws Exception {
        final LastResortPool pool = new LastResortPool(task -> {
            askForThread();
            return new Thread(task);
        });
        isShort.set(true);
        assertThat(CompletableFuture.supplyAsync(Thread::currentThread, pool))
                .isCompletedWithValue(Thread.currentThread());

        isShort.set(false);
        assertThat(CompletableFuture.supplyAsync(Thread::currentThread, pool).get(LIMIT_S, TimeUnit.SECONDS))
                .isNotSameAs(Thread.currentThread());
        pool.shutdown();
    }

    @Test
    void shouldAddAThreadWhileAllAreBusy() throws Exception {
        final ElasticPool pool = elastic();
        final CompletableFuture<Void> released = new CompletableFuture<>();
        block(pool, released);
        CompletableFuture.runAsync(() -> {}, pool).get(LIMIT_S, TimeUnit.SECONDS);
        assertThat(asked).hasValue(2);
        released.complete(null);
        pool.shutdown();
    }

    @Test
    void shouldAskForNoThreadAfterItsStart() throws Exception {
        final ForkJoinPool pool = StandingPool.start(4, 4, true, owner -> {
            askForThread();
            return ForkJoinPool.defaultForkJoinWorkerThreadFactory.newThread(owner);
        });
        isShort.set(true);
        final CountDownLatch done = new CountDownLatch(1000);
        for (int task = 0; task < 1000; task++) {
            pool.execute(() -> pool.execute(done::countDown));
        }
        assertThat(done.await(LIMIT_S, TimeUnit.SECONDS)).isTrue();
        assertThat(asked).hasValue(4);
        pool.shutdown();
    }

    @Test
    void shouldNotTakeAFullHeapForAShortageOfThreads() {
        assertThatThrownBy(() -> ThreadShortage.attempt("a test", () -> {
                    throw new OutOfMemoryError("Java heap space");
                }))
                .isInstanceOf(OutOfMemoryError.class);
    }
}
