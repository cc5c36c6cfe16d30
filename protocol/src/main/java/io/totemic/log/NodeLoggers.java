/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.log;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The loggers of all code, which keep names from users {@linkplain io.totemic.protocol.Shown#text text}.
 *
 * <p>An application's appenders may wait for a disk, so the lines of the ring loop, and of the threads between a
 * replica and the ring, pass through a {@link LogQueue}. Other threads log directly.
 */
public final class NodeLoggers {
    private static final ThreadLocal<Boolean> IS_URGENT = ThreadLocal.withInitial(() -> false);
    private static final LogQueue QUEUE =
            new LogQueue(warning -> LoggerFactory.getLogger("totemic.MAIN").warn(warning));

    private static volatile boolean areAppendersQueued;

    private static volatile Level routine = Level.DEBUG;

    private NodeLoggers() {}

    /**
     * The level of the steps of a healthy node. Operators of a daemon know them from Corosync, but they would only fill
     * the log of an application.
     */
    public static Level routine() {
        return routine;
    }

    /** Declares that this process is a daemon, which logs the steps of a healthy node. */
    public static void showRoutine() {
        routine = Level.INFO;
    }

    /** The logger with this name. */
    public static Logger get(final String name) {
        return new DeferringLogger(LoggerFactory.getLogger(name), NodeLoggers::defers, QUEUE);
    }

    /** The logger with the name of this class. */
    public static Logger get(final Class<?> owner) {
        return get(owner.getName());
    }

    /** From now on, the calling thread never waits for the log. */
    public static void markThreadAsUrgent() {
        IS_URGENT.set(true);
    }

    /** Whether the calling thread must not wait for the log. */
    public static boolean isThreadUrgent() {
        return IS_URGENT.get();
    }

    /**
     * Declares that all appenders of this process have queues of their own, as those of the daemon do. Lines then reach
     * them at once, and so get their exact time.
     */
    public static void trustAppenders() {
        areAppendersQueued = true;
    }

    /** Waits up to a second until the lines so far are written. */
    public static void flush() {
        QUEUE.flush();
    }

    private static boolean defers() {
        return !areAppendersQueued && isThreadUrgent();
    }
}
