/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.transport;

import io.totemic.annotation.InternalApi;
import io.totemic.async.DaemonThreads;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Gives a pool those tasks for which it may have to start a thread. A JVM starts one thread at a time, and after a
 * change of the ring all clients of a process need one. If their loops waited for that, their heartbeats would too.
 *
 * <p>A refused thread is a passing failure: the task waits, and is offered again. Safe from any thread.
 */
@InternalApi
public final class ThreadStarter {

    private static final long IDLE_S = 5;
    private static final long AGAIN_AFTER_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Executor starter;

    /** Has only tasks that would otherwise have a thread each. */
    private final Queue<Runnable> offers = new ConcurrentLinkedQueue<>();

    private boolean isOffering;
    private volatile boolean isRefused;

    /** Makes one whose own thread has this name, and ends when it is idle. */
    public ThreadStarter(final String name) {
        this(new ThreadPoolExecutor(
                0, Integer.MAX_VALUE, IDLE_S, TimeUnit.SECONDS, new SynchronousQueue<>(), new DaemonThreads(name)));
    }

    ThreadStarter(final Executor starter) {
        this.starter = starter;
    }

    /** Returns at once. By the task's turn, the pool often has an idle thread again. */
    public void pass(final Runnable task, final Executor pool) {
        synchronized (this) {
            offers.add(() -> pool.execute(task));
            if (isOffering) {
                return;
            }
            isOffering = true;
        }
        try {
            starter.execute(this::offerAll);
        } catch (final OutOfMemoryError refused) {
            offerLater();
        }
    }

    /** Gives the task to the pool on the caller's thread, and passes it only if that fails. */
    public void execute(final Runnable task, final Executor pool) {
        try {
            pool.execute(task);
        } catch (final OutOfMemoryError refused) {
            pass(task, pool);
        }
    }

    /** Whether tasks are waiting because the process may start no thread. */
    public boolean isRefused() {
        return isRefused;
    }

    private void offerAll() {
        try {
            for (Runnable offer = next(); offer != null; offer = next()) {
                offer.run();
                offers.remove();
            }
        } catch (final OutOfMemoryError refused) {
            // This is how the JVM reports a limit on processes.
            offerLater();
        }
    }

    private synchronized Runnable next() {
        isOffering = !offers.isEmpty();
        isRefused &= isOffering;
        return offers.peek();
    }

    /** The thread of the timers lives for as long as any client does. */
    private void offerLater() {
        isRefused = true;
        final var _ = RealTimeTransport.TIMERS.schedule(this::offerAll, AGAIN_AFTER_NS, TimeUnit.NANOSECONDS);
    }
}
