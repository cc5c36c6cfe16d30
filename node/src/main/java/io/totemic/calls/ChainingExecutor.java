/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import io.totemic.log.NodeLoggers;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Runs what a task submits after that task, on its thread. A message that passes through several actors then wakes one
 * thread instead of one for each actor. Tasks from elsewhere begin chains of their own, which run in parallel.
 */
final class ChainingExecutor extends AbstractExecutorService {

    /** After so many tasks a chain gives way to those that wait for a thread. */
    private static final int TASKS_PER_TURN = 256;

    private static final ThreadLocal<Chain> RUNNING = new ThreadLocal<>();

    private final ExecutorService pool;

    /** In the order of their arrival: a fork-join pool would prefer the chain that has just given way. */
    private final Queue<Chain> waiting = new ConcurrentLinkedQueue<>();

    ChainingExecutor(final ExecutorService pool) {
        this.pool = pool;
    }

    private record Chain(ChainingExecutor executor, ArrayDeque<Runnable> tasks) {}

    @Override
    public void execute(final Runnable task) {
        final Chain running = RUNNING.get();
        if (running != null && running.executor.equals(this)) {
            running.tasks.addLast(task);
        } else {
            final Chain begun = new Chain(this, new ArrayDeque<>());
            begun.tasks.addLast(task);
            schedule(begun);
        }
    }

    private void schedule(final Chain chain) {
        waiting.add(chain);
        pool.execute(this::runNext);
    }

    private void runNext() {
        final Chain chain = waiting.remove();
        RUNNING.set(chain);
        NodeLoggers.markThreadAsUrgent();
        try {
            for (int ran = 0; !chain.tasks.isEmpty() && (ran < TASKS_PER_TURN || waiting.isEmpty()); ran++) {
                chain.tasks.removeFirst().run();
            }
        } finally {
            RUNNING.set(null);
            // Also after a failure: Pekko would never submit these mailboxes again.
            if (!chain.tasks.isEmpty()) {
                schedule(chain);
            }
        }
    }

    @Override
    public void shutdown() {
        pool.shutdown();
    }

    @Override
    public List<Runnable> shutdownNow() {
        return pool.shutdownNow();
    }

    @Override
    public boolean isShutdown() {
        return pool.isShutdown();
    }

    @Override
    public boolean isTerminated() {
        return pool.isTerminated();
    }

    @Override
    public boolean awaitTermination(final long timeout, final TimeUnit unit) throws InterruptedException {
        return pool.awaitTermination(timeout, unit);
    }
}
