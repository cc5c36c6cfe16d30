/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.async.DaemonThreads;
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

    private final Executor threads;

    Senders(final long idleS) {
        threads = new ThreadPoolExecutor(
                0,
                Integer.MAX_VALUE,
                idleS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                new DaemonThreads("totemic-client-sender"));
    }

    /** Runs the task on a thread of its own. */
    @Override
    public void execute(final Runnable task) {
        threads.execute(task);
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
            threads.execute(() -> runFrom(task));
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
