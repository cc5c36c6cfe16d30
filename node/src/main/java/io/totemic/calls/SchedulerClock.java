/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import io.totemic.annotation.InternalApi;
import org.apache.pekko.actor.typed.ActorSystem;

/** The monotonic clock by which the timers of an actor system run. A scheduler with a time of its own implements it. */
@InternalApi
public interface SchedulerClock {
    /** Nanoseconds since some moment. */
    long nowNs();

    /** The clock of this actor system. */
    static SchedulerClock of(final ActorSystem<?> system) {
        return system.classicSystem().scheduler() instanceof SchedulerClock own ? own : System::nanoTime;
    }
}
