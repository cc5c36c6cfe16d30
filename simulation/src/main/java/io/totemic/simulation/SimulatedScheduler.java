/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import com.typesafe.config.Config;
import io.totemic.calls.SchedulerClock;
import io.totemic.simulation.user.Owner;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.actor.AbstractScheduler;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.event.LoggingAdapter;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/** Pekko's timers in virtual time. Pekko instantiates this class by its name. */
@SuppressWarnings("deprecation") // Pekko still requires the deprecated one of its two periodic methods
public final class SimulatedScheduler extends AbstractScheduler implements SchedulerClock {

    private final SimulatedScheduling scheduling;

    /** The node that has this actor system to itself; null if all share it. */
    private final Owner home;

    /** Called by Pekko while the simulation creates its system. */
    public SimulatedScheduler(final Config config, final LoggingAdapter log, final ThreadFactory threads) {
        super();
        scheduling = SimulatedSystem.schedulingInCreation();
        home = scheduling.watch().owner();
    }

    void dispatch(final Runnable task, final boolean mayBlock) {
        scheduling.dispatch(task, home, mayBlock);
    }

    @Override
    public Cancellable schedule(
            final FiniteDuration initialDelay,
            final FiniteDuration interval,
            final Runnable runnable,
            final ExecutionContext executor) {
        final Repeated repeated = new Repeated(interval.toNanos(), runnable, executor);
        repeated.next(initialDelay.toNanos());
        return repeated;
    }

    @Override
    public Cancellable scheduleOnce(
            final FiniteDuration delay, final Runnable runnable, final ExecutionContext executor) {
        final Repeated once = new Repeated(0, runnable, executor);
        once.next(delay.toNanos());
        return once;
    }

    @Override
    public long nowNs() {
        return scheduling.nowNs();
    }

    @Override
    public double maxFrequency() {
        return 1_000_000.0;
    }

    private final class Repeated implements Cancellable {
        private final long intervalNs;
        private final Runnable runnable;
        private final ExecutionContext executor;
        private SimulatedScheduling.Event event;
        private boolean isCancelled;

        private Repeated(final long intervalNs, final Runnable runnable, final ExecutionContext executor) {
            this.intervalNs = intervalNs;
            this.runnable = runnable;
            this.executor = executor;
        }

        private void next(final long delayNs) {
            event = scheduling.schedule(delayNs, scheduling.watch().timer(this::fire, home, isOfActor()));
        }

        /** Such a timer only puts a message into the mailbox of its own actor. */
        @SuppressWarnings("ReferenceEquality") // the same object is meant
        private boolean isOfActor() {
            final String name = runnable.getClass().getName();
            return executor == ExecutionContext.parasitic$.MODULE$
                    && (name.startsWith("org.apache.pekko.actor.typed.internal.TimerScheduler")
                            || name.startsWith("org.apache.pekko.actor.Scheduler$"));
        }

        private void fire() {
            // A timer that has waited for the end of a pause may have been cancelled meanwhile.
            if (isCancelled) {
                return;
            }
            if (intervalNs > 0) {
                next(intervalNs);
            } else {
                isCancelled = true;
            }
            executor.execute(runnable);
        }

        @Override
        public boolean cancel() {
            final boolean wasPending = !isCancelled;
            isCancelled = true;
            event.cancel();
            return wasPending;
        }

        @Override
        public boolean isCancelled() {
            return isCancelled;
        }
    }
}
