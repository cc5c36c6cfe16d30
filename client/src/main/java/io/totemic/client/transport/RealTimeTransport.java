/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.transport;

import io.totemic.annotation.InternalApi;
import io.totemic.async.DaemonThreads;
import io.totemic.async.HandlerThreads;
import io.totemic.async.ThreadStays;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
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
    static final ScheduledThreadPoolExecutor TIMERS = newTimers();

    private static final ThreadStarter STARTER = new ThreadStarter("totemic-client-callback-starter");

    private static final ThreadStarter HANDLER_STARTER = new ThreadStarter("totemic-client-handler-starter");

    private final ForkJoinPool callbacks;

    /**
     * The pool gets only a turn for each of these. When it is refused a thread, it may have kept its task or lost it.
     * One turn too many does no harm.
     */
    private final Queue<Runnable> due = new ConcurrentLinkedQueue<>();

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
    private ForkJoinPool callbackPool(final ClassLoader loader) {
        final ForkJoinPool.ForkJoinWorkerThreadFactory threads = pool -> {
            final ForkJoinWorkerThread thread = ForkJoinPool.defaultForkJoinWorkerThreadFactory.newThread(pool);
            thread.setName("totemic-client-callback");
            thread.setContextClassLoader(loader);
            return thread;
        };
        return new ForkJoinPool(
                CALLBACK_THREADS,
                threads,
                this::onThreadFailed,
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
        due.add(given);
        if (callbacks.getActiveThreadCount() < callbacks.getPoolSize()) {
            STARTER.execute(this::takeTurn, callbacks);
        } else {
            STARTER.pass(this::takeTurn, callbacks);
        }
    }

    private void takeTurn() {
        final Runnable next = due.poll();
        if (next != null) {
            ThreadStays.apart(next);
        }
    }

    /** A thread of the pool starts another after it has taken a turn, and ends with that turn if it is refused. */
    private void onThreadFailed(final Thread thread, final Throwable failure) {
        STARTER.pass(this::takeTurn, callbacks);
        thread.getThreadGroup().uncaughtException(thread, failure);
    }

    @Override
    public final Executor handlers() {
        return task -> HANDLER_STARTER.execute(task, HandlerThreads.POOL);
    }
}
