/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.socket;

import io.totemic.annotation.InternalApi;
import io.totemic.async.DaemonThreads;
import io.totemic.log.NodeLoggers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/**
 * The one thread that reads and writes all sockets of a server. Its tasks must be short, and must not block. Safe from
 * any thread.
 */
@InternalApi
public final class SocketLoop implements Executor {
    private static final Logger LOG = NodeLoggers.get("totemic.MAIN");
    private static final long TICK_MS = 250;

    /** What owns a registered channel. Part of the loop. */
    interface Handler {
        void onReady(int operations);

        /** Comes four times a second, for deadlines. */
        void onTick(long nowNs);

        void abort();
    }

    private final Selector selector;
    private final Thread thread;

    /** Each connection has only a few tasks here at a time. */
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    private volatile boolean isStopping;
    private volatile boolean hasEnded;

    /** Starts the thread. */
    public SocketLoop() {
        try {
            selector = Selector.open();
        } catch (final IOException noDescriptor) {
            throw new UncheckedIOException(noDescriptor);
        }
        thread = new DaemonThreads("totemic-http").newThread(this::run);
        thread.start();
    }

    /** Tasks run one at a time and in their order, also after {@link #stop}, because they may give memory back. */
    @Override
    public void execute(final Runnable task) {
        tasks.add(task);
        if (hasEnded) {
            runRemainingTasks();
        } else if (!Thread.currentThread().equals(thread)) {
            selector.wakeup();
        }
    }

    /** Closes all channels, and ends the thread. */
    public void stop() {
        isStopping = true;
        selector.wakeup();
    }

    SelectionKey register(final SelectableChannel channel, final int operations, final Handler handler)
            throws IOException {
        if (isStopping) {
            throw new ClosedChannelException();
        }
        return channel.configureBlocking(false).register(selector, operations, handler);
    }

    /** A registered channel keeps its port until the selector has forgotten it. Only for a task. */
    void forgetClosedChannels() throws IOException {
        if (selector.isOpen()) {
            selector.selectNow(stillReady -> {});
        }
    }

    private void run() {
        long tickedAtNs = System.nanoTime();
        try (selector) {
            while (!isStopping) {
                if (tasks.isEmpty()) {
                    selector.select(SocketLoop::onReady, TICK_MS);
                } else {
                    selector.selectNow(SocketLoop::onReady);
                }
                // Tasks that these bring wait for the next round, so that no connection can keep the others waiting.
                for (int left = tasks.size(); left > 0; left--) {
                    runSafely(tasks.remove());
                }
                final long nowNs = System.nanoTime();
                if (nowNs - tickedAtNs >= TimeUnit.MILLISECONDS.toNanos(TICK_MS)) {
                    tickedAtNs = nowNs;
                    handlers().forEach(handler -> runFor(handler, () -> handler.onTick(nowNs)));
                }
            }
            handlers().forEach(handler -> runSafely(handler::abort));
        } catch (final IOException broken) {
            throw new UncheckedIOException("HTTP cannot wait for its sockets", broken);
        } finally {
            hasEnded = true;
            runRemainingTasks();
        }
    }

    private List<Handler> handlers() {
        return selector.keys().stream().map(key -> (Handler) key.attachment()).toList();
    }

    private static void onReady(final SelectionKey key) {
        final Handler handler = (Handler) key.attachment();
        if (key.isValid()) {
            runFor(handler, () -> handler.onReady(key.readyOps()));
        }
    }

    private static void runFor(final Handler handler, final Runnable step) {
        if (!runSafely(step)) {
            runSafely(handler::abort);
        }
    }

    private synchronized void runRemainingTasks() {
        for (Runnable next = tasks.poll(); next != null; next = tasks.poll()) {
            runSafely(next);
        }
    }

    /** The fault of one connection must not end all others. Its deadlines still close it. */
    private static boolean runSafely(final Runnable step) {
        try {
            step.run();
            return true;
        } catch (final RuntimeException fault) {
            LOG.error("A connection of HTTP has failed", fault);
            return false;
        }
    }
}
