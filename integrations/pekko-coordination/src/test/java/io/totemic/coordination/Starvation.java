/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.coordination;

import com.typesafe.config.Config;
import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;

/** Keeps the threads of one actor system from working, as a host does that has no processor left for it. */
public final class Starvation extends Setup {

    private static final int THREADS = 6;

    private volatile long untilNs = System.nanoTime();

    /** No thread begins a task for this long. */
    void stall(final Duration time) {
        untilNs = System.nanoTime() + time.toNanos();
    }

    /** Called by a thread before each task. */
    void awaitTurn() {
        for (long leftNs = untilNs - System.nanoTime(); leftNs > 0; leftNs = untilNs - System.nanoTime()) {
            LockSupport.parkNanos(leftNs);
        }
    }

    /** The executor of each dispatcher; named in the configuration. */
    public static final class Threads extends ExecutorServiceConfigurator {

        private final Starvation starvation;

        public Threads(final Config config, final DispatcherPrerequisites prerequisites) {
            super(config, prerequisites);
            starvation = prerequisites.settings().setup().get(Starvation.class).orElseThrow();
        }

        @Override
        public ExecutorServiceFactory createExecutorServiceFactory(final String id, final ThreadFactory threads) {
            return () ->
                    new ThreadPoolExecutor(
                            THREADS, THREADS, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads) {
                        @Override
                        protected void beforeExecute(final Thread thread, final Runnable task) {
                            starvation.awaitTurn();
                        }
                    };
        }
    }
}
