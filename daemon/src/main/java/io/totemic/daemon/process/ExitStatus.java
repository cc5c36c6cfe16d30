/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.process;

/**
 * Exit statuses of the process. Those of a node are the same as Corosync's, so that unit files and scripts remain
 * valid.
 *
 * <p>Source: corosync's exit codes.
 */
public final class ExitStatus {

    /** Completed, or shut down by a signal. */
    public static final int OK = 0;

    /** A check has failed, or the command could not be run. */
    public static final int FAILED = 1;

    /** The command line is invalid. */
    public static final int USAGE = 2;

    /**
     * The heap is full. This is the JVM's own status if it was started with {@code -XX:+ExitOnOutOfMemoryError}, as
     * {@code totemic node} is.
     */
    public static final int HEAP_FULL = 3;

    /** The log file cannot be written. */
    public static final int LOGGING = 7;

    /** The configuration is invalid; nothing was started. */
    public static final int CONFIGURATION = 8;

    /** The node cannot start or cannot continue. */
    public static final int FATAL = 15;

    /** The state directory cannot be used. */
    public static final int STATE_DIRECTORY = 16;

    /** Interrupted by SIGINT before completion. */
    public static final int INTERRUPTED = 130;

    /** Killed by an operator, from any node of the cluster. */
    public static final int KILLED = 255;

    private ExitStatus() {}
}
