/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.threads;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;

/** A fork-join pool that starts all its threads at once and keeps them, so that no task needs a new one. */
public final class StandingPool {
    private static final long KEPT_DAYS = 36_500;
    private static final long START_LIMIT_S = 5;

    private StandingPool() {}

    /**
     * A pool with {@code size} threads.
     *
     * @param most the number of threads with those that stand in for one that waits for a future
     * @param isFifo whether a thread runs its own tasks in the order of their submission
     */
    public static ForkJoinPool start(
            final int size,
            final int most,
            final boolean isFifo,
            final ForkJoinPool.ForkJoinWorkerThreadFactory threads) {
        final ForkJoinPool pool =
                new ForkJoinPool(size, threads, null, isFifo, size, most, 1, full -> true, KEPT_DAYS, TimeUnit.DAYS);
        // The pool adds a thread only while none is idle.
        final CountDownLatch started = new CountDownLatch(size);
        try {
            for (int i = 0; i < size; i++) {
                pool.execute(() -> {
                    started.countDown();
                    await(started);
                });
            }
        } catch (final OutOfMemoryError refused) {
            pool.shutdownNow();
            throw refused;
        }
        await(started);
        return pool;
    }

    private static void await(final CountDownLatch started) {
        try {
            // After the limit, the threads that are missing start when they are needed.
            final var _ = started.await(START_LIMIT_S, TimeUnit.SECONDS);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
