/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

/** A thread that takes turns with the others of its run. Only {@link Baton} and {@link Strands} change it. */
final class Strand {

    enum Kind {
        /** The thread of the test, which runs the event loop. */
        DRIVER,
        /** Runs one task of its process after another. */
        WORKER,
        /** Started by the test. */
        STARTED,
        /** Started by the user's code. */
        ADOPTED
    }

    final Kind kind;
    final Object bell = new Object();
    Thread thread;

    /** What messages call it, such as {@code thread sales} or {@code actor /system/counter-7}. */
    String name;

    Context context;

    /** Has given this strand its turn, and gets the next one. */
    Strand resumer;

    /** The next task of a worker. */
    Runnable work;

    /** Above 0 while the event loop or a part of the simulator is on the stack, so that the strand cannot wait. */
    int pins;

    /** Calls of Totemic since the last wait. */
    int calls;

    /** Null unless it waits in virtual time. */
    volatile Strands.Wait wait;

    volatile boolean hasPermit;
    boolean isInterrupted;
    boolean hasBeenSignalled;
    boolean isResuming;
    boolean isOver;

    /** It has kept its turn too long, and is no longer part of the simulation. */
    volatile boolean isLost;

    Strand(final Kind kind, final String name, final Context context) {
        this.kind = kind;
        this.name = name;
        this.context = context;
    }

    @Override
    public String toString() {
        return name + (context.owner() == null ? "" : " on " + context.name());
    }
}
