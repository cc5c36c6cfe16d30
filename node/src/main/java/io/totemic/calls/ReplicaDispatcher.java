/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import com.typesafe.config.Config;
import io.totemic.annotation.InternalApi;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;

/** Runs a Pekko dispatcher on a {@link ChainingExecutor}, with the threads of its {@code fork-join-executor}. */
@InternalApi
public final class ReplicaDispatcher extends ExecutorServiceConfigurator {

    /** For the actors between the clients of a replica and the ring. They must never wait for each other. */
    public static final Props PROPS = OwnProps.on("totemic.replica-dispatcher");

    private final ExecutorServiceConfigurator pools;

    /** Called by Pekko. */
    public ReplicaDispatcher(final Config block, final DispatcherPrerequisites prerequisites) {
        super(block, prerequisites);
        pools = new StandingDispatcher(block, prerequisites);
    }

    @Override
    public ExecutorServiceFactory createExecutorServiceFactory(final String id, final ThreadFactory threads) {
        final ExecutorServiceFactory pool = pools.createExecutorServiceFactory(id, threads);
        return () -> new ChainingExecutor(pool.createExecutorService());
    }
}
