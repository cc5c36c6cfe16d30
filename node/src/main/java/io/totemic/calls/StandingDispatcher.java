/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import com.typesafe.config.Config;
import io.totemic.annotation.InternalApi;
import io.totemic.threads.StandingPool;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;
import org.apache.pekko.dispatch.ForkJoinExecutorConfigurator;
import org.apache.pekko.dispatch.MonitorableThreadFactory;
import org.apache.pekko.dispatch.ThreadPoolConfig;

/** Runs a Pekko dispatcher on a {@link StandingPool}, with the threads of its {@code fork-join-executor}. */
@InternalApi
public final class StandingDispatcher extends ExecutorServiceConfigurator {
    private final Config pool;
    private final DispatcherPrerequisites prerequisites;

    /** Called by Pekko. */
    public StandingDispatcher(final Config block, final DispatcherPrerequisites prerequisites) {
        super(block, prerequisites);
        pool = block.getConfig("fork-join-executor");
        this.prerequisites = prerequisites;
    }

    @Override
    public ExecutorServiceFactory createExecutorServiceFactory(final String id, final ThreadFactory threads) {
        if (!(threads instanceof MonitorableThreadFactory ofPekko) || isVirtual()) {
            return new ForkJoinExecutorConfigurator(pool, prerequisites).createExecutorServiceFactory(id, threads);
        }
        final ForkJoinPool.ForkJoinWorkerThreadFactory named = ofPekko.withName(ofPekko.name() + "-" + id);
        final int size = ThreadPoolConfig.scaledPoolSize(
                pool.getInt("parallelism-min"), pool.getDouble("parallelism-factor"), pool.getInt("parallelism-max"));
        final int most = Math.max(size, pool.getInt("maximum-pool-size"));
        final boolean isFifo = pool.getString("task-peeking-mode").equals("FIFO");
        return () -> StandingPool.start(size, most, isFifo, named);
    }

    private boolean isVirtual() {
        return pool.hasPath("virtualize") && pool.getBoolean("virtualize");
    }
}
