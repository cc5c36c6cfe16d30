/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.threads;

import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A pool for tasks that block. It starts a few threads at once and keeps them. It adds one only if all are busy, and if
 * the host refuses that, the task waits for one of the others.
 */
public final class ElasticPool extends ThreadPoolExecutor {
    private static final long IDLE_S = 60;

    /** The executor adds a thread only if its queue refuses a task. */
    private static final class HandOver extends LinkedTransferQueue<Runnable> {
        private static final long serialVersionUID = 1;

        @Override
        public boolean offer(final Runnable task) {
            return tryTransfer(task);
        }
    }

    private final String purpose;

    /** A pool with {@code kept} to {@code most} threads; see {@link ThreadShortage#attempt} for {@code purpose}. */
    public ElasticPool(final String purpose, final int kept, final int most, final ThreadFactory threads) {
        super(kept, most, IDLE_S, TimeUnit.SECONDS, new HandOver(), threads, ElasticPool::enqueue);
        this.purpose = purpose;
        prestartAllCoreThreads();
    }

    @Override
    public void execute(final Runnable task) {
        if (!ThreadShortage.attempt(purpose, () -> super.execute(task))) {
            enqueue(task, this);
        }
    }

    private static void enqueue(final Runnable task, final ThreadPoolExecutor pool) {
        pool.getQueue().add(task);
        if (pool.isShutdown() && pool.remove(task)) {
            throw new RejectedExecutionException("the pool is shut down");
        }
    }
}
