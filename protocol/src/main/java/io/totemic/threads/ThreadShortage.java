/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.threads;

import io.totemic.log.LogQueue;
import io.totemic.log.NodeLoggers;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Starts threads for work that can wait while the host has none to give. Safe from any thread. */
public final class ThreadShortage {
    private static final long WARNINGS_APART_NS = TimeUnit.MINUTES.toNanos(1);
    private static final Executor IN_A_SECOND = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run);
    private static final AtomicLong NEXT_WARNING_NS = new AtomicLong(System.nanoTime());

    private ThreadShortage() {}

    /** Starts the one thread behind all timeouts and delays of {@link CompletableFuture}, which then stays. */
    public static void startTimer() {
        IN_A_SECOND.execute(() -> {});
    }

    /** Starts the thread now, or else tries again each second until that works or the thread is interrupted. */
    public static void startWhenPossible(final Thread thread) {
        if (!thread.isInterrupted() && !attempt(thread.getName(), thread::start)) {
            IN_A_SECOND.execute(() -> startWhenPossible(thread));
        }
    }

    /**
     * Runs a step that may start a thread. Returns false, with a warning, if the host has refused it.
     *
     * @param purpose completes "No thread can be started for"
     */
    public static boolean attempt(final String purpose, final Runnable step) {
        try {
            step.run();
            return true;
        } catch (final OutOfMemoryError refused) {
            if (!LogQueue.isRefusalOfThread(refused)) {
                throw refused;
            }
            warn(purpose);
            return false;
        }
    }

    private static void warn(final String purpose) {
        final long dueNs = NEXT_WARNING_NS.get();
        final long nowNs = System.nanoTime();
        if (nowNs - dueNs >= 0 && NEXT_WARNING_NS.compareAndSet(dueNs, nowNs + WARNINGS_APART_NS)) {
            NodeLoggers.get("totemic.MAIN")
                    .warn(
                            "No thread can be started for {}, so that work has to wait. The ring goes on. Check the"
                                    + " limits on processes and memory of this host or service",
                            purpose);
        }
    }
}
