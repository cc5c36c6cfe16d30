/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import java.util.ArrayList;
import java.util.List;

/** A thread that takes turns with the others of its run. Only {@link Baton} and {@link Strands} change it. */
final class Strand {

    enum Kind {
        /** The thread of the test, which runs the event loop. */
        DRIVER,
        /** Runs one task after another, of any process. */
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

    /** A worker has the event loop, and is between two steps of the user's code. */
    boolean hasLoop;

    /** The calls of a database that it is in, and its context before the first. */
    int outsideCalls;

    Context inside;

    /** The statement of the first of these calls; null if it has none. */
    String sql;

    /** The monitor that it has let go of until its next turn. */
    volatile Object monitor;

    /** The identity hash of the monitor that it waits to get, or to get back; 0 if there is none. */
    volatile int awaitedMonitor;

    /** It has lost its turn at the entry to a monitor, and has not noticed that yet. */
    volatile boolean isBlocked;

    /** The strands that need a monitor which this one holds. */
    final List<Strand> contenders = new ArrayList<>();

    /** How often it has run. A turn in which it has stayed before a monitor does not count. */
    long turns;

    /** Calls of Totemic since the last wait. */
    int calls;

    /** Null unless it waits in virtual time. */
    volatile Strands.Wait wait;

    volatile boolean hasPermit;
    volatile boolean isInterrupted;
    boolean hasBeenSignalled;
    boolean isResuming;
    volatile boolean isOver;

    /** It has kept its turn too long, and is no longer part of the simulation. */
    volatile boolean isLost;

    Strand(final Kind kind, final String name, final Context context) {
        this.kind = kind;
        this.name = name;
        this.context = context;
    }

    /** Whether it can hand control back. */
    boolean canWait() {
        return kind != Kind.DRIVER && !hasLoop && pins == 0;
    }

    @Override
    public String toString() {
        return name + (context.owner() == null ? "" : " on " + context.name());
    }
}
