/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.threads;

import io.totemic.log.LogQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Stands in for a pool that could not get its threads. A task gets an idle thread or a new one, and otherwise runs on
 * its caller. There is at most one thread for each task that has not ended.
 */
public final class LastResortPool extends ThreadPoolExecutor {

    /** Begins without a thread. */
    public LastResortPool(final ThreadFactory threads) {
        super(0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), threads);
    }

    @Override
    public void execute(final Runnable task) {
        try {
            super.execute(task);
        } catch (final OutOfMemoryError refused) {
            if (!LogQueue.isRefusalOfThread(refused)) {
                throw refused;
            }
            task.run();
        }
    }
}
