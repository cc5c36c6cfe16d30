/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.log;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Writes log lines in order on a thread of its own, so that a hung disk or a full pipe stops only that thread. Lines
 * that do not fit into the queue are dropped and counted. Safe from any thread.
 */
public final class LogQueue {
    /** How many lines may wait. */
    public static final int LINES_MAX = 8192;

    private static final long FLUSH_LIMIT_S = 1;
    private static final long IDLE_LIMIT_S = 10;

    private final ThreadPoolExecutor writer;
    private final Consumer<String> warnings;
    private final AtomicLong dropped = new AtomicLong();
    private volatile boolean isStuck;

    /**
     * A queue whose thread runs only while there are lines.
     *
     * @param warnings writes the line that says how many were dropped; called by the queue's thread
     */
    public LogQueue(final Consumer<String> warnings) {
        this.warnings = warnings;
        writer = new ThreadPoolExecutor(
                1, 1, IDLE_LIMIT_S, TimeUnit.SECONDS, new LinkedBlockingQueue<>(LINES_MAX), LogQueue::newThread);
        writer.allowCoreThreadTimeOut(true);
    }

    /** Sets whether the thread also runs while there are no lines, so that a line never needs a new one. */
    public void keepThread(final boolean isKept) {
        writer.allowCoreThreadTimeOut(!isKept);
        if (isKept) {
            startThread();
        }
    }

    private void startThread() {
        try {
            writer.prestartCoreThread();
        } catch (final OutOfMemoryError error) {
            // Without a thread the lines wait, and the next one asks again.
            if (!isRefusalOfThread(error)) {
                throw error;
            }
        }
    }

    /** The JVM throws the same class when its heap is full, which no caller may take lightly. */
    public static boolean isRefusalOfThread(final OutOfMemoryError error) {
        return String.valueOf(error.getMessage()).contains("native thread");
    }

    private static Thread newThread(final Runnable task) {
        final Thread thread = new Thread(task, "totemic-log");
        thread.setDaemon(true);
        return thread;
    }

    /** Queues the writing of a line. Never waits. */
    public void add(final Runnable write) {
        final boolean isQueued = writer.getQueue().offer(() -> {
            write.run();
            isStuck = false;
            if (dropped.get() > 0 && writer.getQueue().isEmpty()) {
                warnings.accept(dropped.getAndSet(0) + " lines of the log are missing here, because it could not be"
                        + " written fast enough; check the disk or the program that receives it");
            }
        });
        if (!isQueued) {
            dropped.incrementAndGet();
        }
        startThread();
    }

    /** Waits up to a second until the queued lines are written, or not at all if the last such wait was in vain. */
    public void flush() {
        if (isStuck) {
            return;
        }
        final CountDownLatch written = new CountDownLatch(1);
        add(written::countDown);
        try {
            isStuck = !written.await(FLUSH_LIMIT_S, TimeUnit.SECONDS);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
