/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.annotation.InternalApi;

/** The event loop of a simulation. */
@InternalApi
public interface Loop {

    /** The steps up to a certain time. One thread may begin a step, and another one end it. */
    interface Steps {
        /** Begins the next step; false if there is none. */
        boolean begin();

        void end();
    }

    long nowNs();

    /** The number of tasks and events that have begun so far. */
    long steps();

    /** Adds a task that may run at once, before or after any other. */
    void execute(Runnable task);

    /** Runs an action after this time. Returns what cancels the action. */
    Runnable after(long delayNs, Runnable action);

    /** Runs the waiting tasks, and those that they create, without advancing the time. */
    void drainTasks();

    /** From now on only this thread may use the loop. */
    void handTo(Thread thread);
}
