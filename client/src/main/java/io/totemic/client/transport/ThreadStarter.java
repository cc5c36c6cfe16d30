/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.transport;

import io.totemic.annotation.InternalApi;
import io.totemic.async.DaemonThreads;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Gives a pool those tasks for which it may have to start a thread. A JVM starts one thread at a time, and after a
 * change of the ring all clients of a process need one. If their loops waited for that, their heartbeats would too.
 */
@InternalApi
public final class ThreadStarter {

    private static final long IDLE_S = 5;

    /** Its queue has only tasks that would otherwise have a thread each. */
    private final Executor starter;

    /** Makes one whose own thread has this name, and ends when it is idle. */
    public ThreadStarter(final String name) {
        starter = new ThreadPoolExecutor(
                0, 1, IDLE_S, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), new DaemonThreads(name));
    }

    /** Returns at once. By the task's turn, the pool often has an idle thread again. */
    public void pass(final Runnable task, final Executor pool) {
        starter.execute(() -> pool.execute(task));
    }
}
