/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import com.typesafe.config.Config;
import java.util.List;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;

/** Runs the actors of a system on the simulation that creates the system. Pekko instantiates this class by its name. */
public final class SimulatedDispatcher extends ExecutorServiceConfigurator {

    /** Code on these dispatchers is Pekko's or Totemic's, unless the user's code has submitted it. */
    private static final Set<String> BUILT_IN =
            Set.of("pekko.actor.default-dispatcher", "pekko.actor.internal-dispatcher");

    private final SimulatedScheduler scheduler;

    /** Called by Pekko when a dispatcher is first needed. */
    public SimulatedDispatcher(final Config config, final DispatcherPrerequisites prerequisites) {
        super(config, prerequisites);
        scheduler = (SimulatedScheduler) prerequisites.scheduler();
    }

    @Override
    public ExecutorServiceFactory createExecutorServiceFactory(final String id, final ThreadFactory threads) {
        return new ExecutorServiceFactory() {
            @Override
            public ExecutorService createExecutorService() {
                return new OnSimulation(scheduler, !BUILT_IN.contains(id));
            }
        };
    }

    private static final class OnSimulation extends AbstractExecutorService {
        private final SimulatedScheduler scheduler;
        private final boolean mayBlock;
        private boolean isShutdown;

        private OnSimulation(final SimulatedScheduler scheduler, final boolean mayBlock) {
            this.scheduler = scheduler;
            this.mayBlock = mayBlock;
        }

        @Override
        public void execute(final Runnable task) {
            scheduler.dispatch(task, mayBlock);
        }

        @Override
        public void shutdown() {
            isShutdown = true;
        }

        @Override
        public List<Runnable> shutdownNow() {
            isShutdown = true;
            return List.of();
        }

        @Override
        public boolean isShutdown() {
            return isShutdown;
        }

        @Override
        public boolean isTerminated() {
            return isShutdown;
        }

        @Override
        public boolean awaitTermination(final long timeout, final TimeUnit unit) {
            return true;
        }
    }
}
