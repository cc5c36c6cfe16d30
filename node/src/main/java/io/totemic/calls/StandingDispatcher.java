/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import com.typesafe.config.Config;
import io.totemic.annotation.InternalApi;
import io.totemic.threads.LastResortPool;
import io.totemic.threads.StandingPool;
import io.totemic.threads.ThreadShortage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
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
        final Supplier<ExecutorService> standing = () -> StandingPool.start(size, most, isFifo, named);
        final AtomicBoolean hasStarted = new AtomicBoolean();
        return () -> hasStarted.getAndSet(true) ? startAgain(id, standing, threads) : standing.get();
    }

    /** Pekko closes its pools when the system ends, and asks for another one to run its last callbacks. */
    private static ExecutorService startAgain(
            final String id, final Supplier<ExecutorService> standing, final ThreadFactory threads) {
        final AtomicReference<ExecutorService> started = new AtomicReference<>();
        return ThreadShortage.attempt(id, () -> started.set(standing.get()))
                ? started.get()
                : new LastResortPool(threads);
    }

    private boolean isVirtual() {
        return pool.hasPath("virtualize") && pool.getBoolean("virtualize");
    }
}
