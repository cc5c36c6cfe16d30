/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.async.DaemonThreads;
import io.totemic.client.transport.ThreadStarter;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One thread for each batch under way. An answer usually leads to the next batch, such as the next heartbeat, and the
 * same thread then sends that one, which saves waking another. Safe from any thread.
 */
final class Senders implements Executor {
    /** What a thread does after its present task; null for nothing. */
    private static final class Next {
        private Runnable task;
    }

    /** Set only while the thread passes an answer on, which never blocks. */
    private static final ThreadLocal<Next> NEXT = new ThreadLocal<>();

    private static final long IDLE_S = 5;

    /** The clients of a process share these threads, so that a burst of calls seldom needs new ones. */
    private static final BlockingQueue<Runnable> IDLE_THREADS = new SynchronousQueue<>();

    private static final Executor THREADS = new ThreadPoolExecutor(
            0, Integer.MAX_VALUE, IDLE_S, TimeUnit.SECONDS, IDLE_THREADS, new DaemonThreads("totemic-client-sender"));
    private static final ThreadStarter STARTER = new ThreadStarter("totemic-client-sender-starter");

    /** Runs the task on a thread of its own. */
    @Override
    public void execute(final Runnable task) {
        if (!IDLE_THREADS.offer(task)) {
            STARTER.pass(task, THREADS);
        }
    }

    /** Whether batches are waiting because the process may start no thread. */
    static boolean lackThreads() {
        return STARTER.isRefused();
    }

    /** Makes an exchange, which may block, and then passes its result on. */
    <T> void send(final Supplier<T> exchange, final Consumer<T> onResult) {
        final Runnable task = () -> {
            final T result = exchange.get();
            NEXT.set(new Next());
            onResult.accept(result);
        };
        final Next own = NEXT.get();
        if (own != null && own.task == null) {
            own.task = task;
        } else {
            execute(() -> runFrom(task));
        }
    }

    private void runFrom(final Runnable first) {
        Runnable task = first;
        while (task != null) {
            try {
                task.run();
                task = NEXT.get().task;
            } finally {
                NEXT.remove();
            }
        }
    }
}
