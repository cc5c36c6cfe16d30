/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import io.totemic.annotation.InternalApi;
import io.totemic.async.HandlerThreads;
import io.totemic.async.ThreadStays;
import io.totemic.threads.ThreadShortage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/** The threads on which application code is called back. No actor of Totemic needs them, so that code may block. */
@InternalApi
public final class Callbacks {
    private Callbacks() {}

    /** A thread for each task. A scheduler with a time of its own runs everything on its one thread instead. */
    public static Executor forHandlers(final ActorSystem<?> system) {
        return system.classicSystem().scheduler() instanceof SchedulerClock ? of(system) : HandlerThreads.POOL;
    }

    /** Those of this actor system. If they are gone with it, a task runs on the thread that submits it. */
    public static Executor of(final ActorSystem<?> system) {
        final Executor pool = system.dispatchers().lookup(DispatcherSelector.fromConfig("totemic.callback-dispatcher"));
        return task -> {
            try {
                // A fork-join pool queues the task before it asks for a thread.
                ThreadShortage.attempt("callbacks", () -> pool.execute(() -> ThreadStays.apart(task)));
            } catch (final RejectedExecutionException gone) {
                task.run();
            }
        };
    }
}
