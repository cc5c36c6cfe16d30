/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import com.typesafe.config.Config;
import io.totemic.annotation.InternalApi;
import io.totemic.threads.ElasticPool;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;
import org.apache.pekko.dispatch.MonitorableThreadFactory;
import org.apache.pekko.dispatch.ThreadPoolConfig;

/** Runs a Pekko dispatcher on an {@link ElasticPool}, with at most the threads of its {@code thread-pool-executor}. */
@InternalApi
public final class ElasticDispatcher extends ExecutorServiceConfigurator {
    /** A name server or a second disk may hold up some, while the ring needs one for its files. */
    private static final int KEPT = 3;

    private final int most;

    /** Called by Pekko. */
    public ElasticDispatcher(final Config block, final DispatcherPrerequisites prerequisites) {
        super(block, prerequisites);
        final Config pool = block.getConfig("thread-pool-executor");
        most = pool.getString("fixed-pool-size").equals("off")
                ? ThreadPoolConfig.scaledPoolSize(
                        pool.getInt("core-pool-size-min"),
                        pool.getDouble("core-pool-size-factor"),
                        pool.getInt("core-pool-size-max"))
                : pool.getInt("fixed-pool-size");
    }

    @Override
    public ExecutorServiceFactory createExecutorServiceFactory(final String id, final ThreadFactory threads) {
        final ThreadFactory named = threads instanceof MonitorableThreadFactory ofPekko
                ? ofPekko.withName(ofPekko.name() + "-" + id)
                : threads;
        return () -> new ElasticPool(id, Math.min(KEPT, most), most, named);
    }
}
