/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.supervision;

import java.util.List;

/**
 * The thread that runs an actor at the moment. Another thread can interrupt it, which never hits the actor that the
 * thread runs next.
 */
final class Occupation {

    private Thread thread;
    private boolean isInterrupted;

    /** The calling thread begins to run the actor. */
    synchronized void begin() {
        thread = Thread.currentThread();
    }

    /** The calling thread has run the actor. */
    synchronized void end() {
        thread = null;
        if (isInterrupted) {
            isInterrupted = false;
            Thread.interrupted();
        }
    }

    /** Where the thread is; empty if the actor does not run at the moment. */
    synchronized List<StackTraceElement> stack() {
        return thread == null ? List.of() : List.of(thread.getStackTrace());
    }

    /** Interrupts the thread if the actor runs. */
    synchronized void interrupt() {
        if (thread != null) {
            isInterrupted = true;
            thread.interrupt();
        }
    }
}
