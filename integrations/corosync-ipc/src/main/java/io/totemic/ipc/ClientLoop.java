/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.ipc.linux.Descriptor;
import io.totemic.ipc.linux.Poller;
import io.totemic.ipc.linux.ServerSocket;
import io.totemic.log.NodeLoggers;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/**
 * The thread that serves all clients: it polls their sockets, and is the dispatcher of their actors. So the state of a
 * connection is accessed by one thread only, and requests are answered without a change of threads.
 */
final class ClientLoop extends AbstractExecutorService implements Runnable {

    private static final Logger LOG = NodeLoggers.get("totemic.IPC");
    private static final int TASKS_BETWEEN_POLLS = 64;
    private static final int ACCEPTS_APART_MS = 100;
    private static final long WARNINGS_APART_NS = TimeUnit.MINUTES.toNanos(1);
    private static final ThreadLocal<ClientLoop> HERE = new ThreadLocal<>();

    private record Delayed(long dueNs, Runnable task) implements Comparable<Delayed> {
        @Override
        public int compareTo(final Delayed other) {
            return Long.signum(dueNs - other.dueNs);
        }
    }

    private final Thread thread;
    private final Queue<Runnable> foreignTasks = new ConcurrentLinkedQueue<>();
    private final ArrayDeque<Runnable> ownTasks = new ArrayDeque<>();
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Poller poller = new Poller();
    private final PriorityQueue<Delayed> delayed = new PriorityQueue<>();
    private long nextWarningNs = System.nanoTime();
    private volatile boolean isAsleep;
    private volatile boolean isShutdown;

    ClientLoop(final String name, final ThreadFactory threads) {
        thread = threads.newThread(() -> {
            NodeLoggers.markThreadAsUrgent();
            run();
        });
        thread.setName("totemic-clients-" + name);
        thread.start();
    }

    /** The loop on which the caller runs. */
    static ClientLoop here() {
        final ClientLoop loop = HERE.get();
        if (loop == null) {
            throw new IllegalStateException(
                    "called by " + Thread.currentThread().getName() + ", must be on a client loop");
        }
        return loop;
    }

    /**
     * Calls {@code onReadable} for as long as the descriptor is readable, or closed at its other end. Only on the loop.
     */
    void watch(final Descriptor descriptor, final Runnable onReadable) {
        poller.watch(descriptor, onReadable);
    }

    /**
     * The same for a socket whose {@code onConnecting} leads to an accept. While that fails for lack of a descriptor,
     * the socket is tried only now and then, as the loop would otherwise spin.
     */
    void watchConnections(final ServerSocket server, final Runnable onConnecting) {
        watch(server, () -> {
            if (server.isShort()) {
                warnOfShortage();
                forget(server);
                after(ACCEPTS_APART_MS, () -> {
                    if (!server.isClosed()) {
                        watchConnections(server, onConnecting);
                        onConnecting.run();
                    }
                });
            } else {
                onConnecting.run();
            }
        });
    }

    private void warnOfShortage() {
        if (System.nanoTime() - nextWarningNs >= 0) {
            nextWarningNs = System.nanoTime() + WARNINGS_APART_NS;
            LOG.warn("No descriptor is free for a new client, which has to wait. Check the limit on open files");
        }
    }

    /** Stops watching the descriptor. Must be called before it is closed, and only on the loop. */
    void forget(final Descriptor descriptor) {
        poller.forget(descriptor);
    }

    /** Stops watching the descriptor, and closes it. Only on the loop. */
    void close(final Descriptor descriptor) {
        forget(descriptor);
        descriptor.close();
    }

    /**
     * Runs {@code task} after a delay. Needed because shared memory does not signal when there is room again. Only on
     * the loop.
     */
    void after(final int delayMs, final Runnable task) {
        delayed.add(new Delayed(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(delayMs), task));
    }

    @Override
    public void execute(final Runnable task) {
        if (Thread.currentThread() == thread) {
            ownTasks.addLast(task);
            return;
        }
        if (isShutdown) {
            throw new RejectedExecutionException("the client loop is shut down");
        }
        foreignTasks.add(task);
        if (isAsleep) {
            // Callers that come later need not wake the loop again.
            isAsleep = false;
            poller.wake();
        }
    }

    /** The body of the thread. Must not be called. */
    @Override
    public void run() {
        HERE.set(this);
        try {
            while (!isShutdown || hasTasks()) {
                turn();
            }
        } finally {
            HERE.remove();
            poller.close();
            ended.countDown();
        }
    }

    private void turn() {
        // Clients that never pause keep the own tasks coming, and must not shut out the ring or the watchdog.
        final Runnable overdue = ownTasks.isEmpty() ? null : foreignTasks.poll();
        if (overdue != null) {
            run(overdue);
        }
        for (int i = 0; i < TASKS_BETWEEN_POLLS; i++) {
            final Runnable own = ownTasks.pollFirst();
            final Runnable task = own == null ? foreignTasks.poll() : own;
            if (task == null) {
                break;
            }
            run(task);
        }
        isAsleep = true;
        // Checked after the flag is set: a thread that adds a task either sees the flag, or its task is seen here.
        final boolean isBusy = hasTasks() || isShutdown;
        final int timeoutMs = isBusy ? 0 : untilDueMs();
        run(() -> poller.poll(timeoutMs));
        isAsleep = false;
        while (!delayed.isEmpty() && untilDueMs() == 0) {
            run(delayed.remove().task);
        }
    }

    /** Time until the next delayed task, rounded up; -1 if there is none. */
    private int untilDueMs() {
        if (delayed.isEmpty()) {
            return -1;
        }
        final long leftNs = delayed.element().dueNs - System.nanoTime();
        return leftNs <= 0 ? 0 : (int) (leftNs / 1_000_000) + 1;
    }

    private void run(final Runnable task) {
        try {
            task.run();
        } catch (final RuntimeException fault) {
            LOG.error("Serving a client failed", fault);
        }
    }

    private boolean hasTasks() {
        return !ownTasks.isEmpty() || !foreignTasks.isEmpty();
    }

    @Override
    public void shutdown() {
        isShutdown = true;
        poller.wake();
    }

    @Override
    public List<Runnable> shutdownNow() {
        shutdown();
        return Collections.emptyList();
    }

    @Override
    public boolean isShutdown() {
        return isShutdown;
    }

    @Override
    public boolean isTerminated() {
        return ended.getCount() == 0;
    }

    @Override
    public boolean awaitTermination(final long timeout, final TimeUnit unit) throws InterruptedException {
        return ended.await(timeout, unit);
    }
}
