/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.transport;

import io.totemic.annotation.InternalApi;
import io.totemic.async.DaemonThreads;
import io.totemic.async.HandlerThreads;
import io.totemic.async.ThreadStays;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The clock and threads of a real client. All threads end by themselves when they are idle. */
@InternalApi
public abstract class RealTimeTransport implements Transport {
    private static final long IDLE_S = 5;

    private static final int CALLBACK_THREADS = 32;
    private static final int CALLBACK_THREADS_MAX = 256;

    /** Nearly all timers are cancelled long before they are due, so one thread for all clients seldom wakes. */
    private static final ScheduledThreadPoolExecutor TIMERS = newTimers();

    private static final ThreadStarter STARTER = new ThreadStarter("totemic-client-callback-starter");

    private final ForkJoinPool callbacks;

    protected RealTimeTransport() {
        callbacks = callbackPool(Thread.currentThread().getContextClassLoader());
    }

    private static ScheduledThreadPoolExecutor newTimers() {
        final var timers = new ScheduledThreadPoolExecutor(1, new DaemonThreads("totemic-client-timer"));
        timers.setRemoveOnCancelPolicy(true);
        timers.setKeepAliveTime(IDLE_S, TimeUnit.SECONDS);
        timers.allowCoreThreadTimeOut(true);
        return timers;
    }

    /** This kind of pool adds a thread when a callback waits for another future. */
    private static ForkJoinPool callbackPool(final ClassLoader loader) {
        final ForkJoinPool.ForkJoinWorkerThreadFactory threads = pool -> {
            final ForkJoinWorkerThread thread = ForkJoinPool.defaultForkJoinWorkerThreadFactory.newThread(pool);
            thread.setName("totemic-client-callback");
            thread.setContextClassLoader(loader);
            return thread;
        };
        return new ForkJoinPool(
                CALLBACK_THREADS,
                threads,
                null,
                true,
                0,
                CALLBACK_THREADS_MAX,
                1,
                pool -> true,
                IDLE_S,
                TimeUnit.SECONDS);
    }

    @Override
    public final long nowNs() {
        return System.nanoTime();
    }

    @Override
    public final Runnable schedule(final long delayNs, final Runnable task) {
        final Future<?> timer = TIMERS.schedule(task, delayNs, TimeUnit.NANOSECONDS);
        return () -> timer.cancel(false);
    }

    @Override
    public final Executor callbacks() {
        return this::callBack;
    }

    private void callBack(final Runnable given) {
        final Runnable task = () -> ThreadStays.apart(given);
        if (callbacks.getActiveThreadCount() < callbacks.getPoolSize()) {
            callbacks.execute(task);
        } else {
            STARTER.pass(task, callbacks);
        }
    }

    @Override
    public final Executor handlers() {
        return HandlerThreads.POOL;
    }
}
