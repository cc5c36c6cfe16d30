/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

/** The nice values of single threads, which Java cannot change. A thread that has ended is no error. */
public final class Niceness {

    private static final int NICEST = 19;

    private Niceness() {}

    /** The value of the thread with this id of the kernel. */
    public static int of(final int thread) {
        return LibC.getpriority(LibC.PRIO_PROCESS, thread);
    }

    /** Makes the thread at least this nice, which needs no privilege. */
    public static void raiseTo(final int thread, final int nice) {
        if (of(thread) < nice) {
            final var _ = LibC.setpriority(LibC.PRIO_PROCESS, thread, Math.min(NICEST, nice));
        }
    }
}
