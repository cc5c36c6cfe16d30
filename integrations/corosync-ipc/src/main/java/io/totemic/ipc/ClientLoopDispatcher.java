/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import com.typesafe.config.Config;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;

/** Creates a {@link ClientLoop} for the dispatcher that {@code reference.conf} defines for the actors of clients. */
public final class ClientLoopDispatcher extends ExecutorServiceConfigurator {

    /** Configuration path of that dispatcher. */
    static final String PATH = "totemic.client-loop-dispatcher";

    private final String system;

    /** Called by Pekko. */
    public ClientLoopDispatcher(final Config block, final DispatcherPrerequisites prerequisites) {
        super(block, prerequisites);
        system = prerequisites.settings().name();
    }

    @Override
    public ExecutorServiceFactory createExecutorServiceFactory(final String id, final ThreadFactory threads) {
        return () -> new ClientLoop(system, threads);
    }
}
