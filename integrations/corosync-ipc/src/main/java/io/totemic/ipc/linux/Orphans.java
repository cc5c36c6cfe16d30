/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

import com.sun.jna.Native;

/** Processes whose parent has ended before them. */
public final class Orphans {

    private Orphans() {}

    /**
     * From now on, orphans among the descendants of this process become its children, instead of children of the init
     * process. So no descendant can get away.
     */
    public static void adopt() {
        if (ProcessCalls.prctl(ProcessCalls.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0) != 0) {
            throw new IllegalStateException("orphans cannot be adopted: error " + Native.getLastError() + " of prctl");
        }
    }

    /**
     * Removes an adopted process from the process table if it has ended. Not for processes that the JVM has started: it
     * would wait for their exit status in vain.
     *
     * @return whether it has ended
     */
    public static boolean reap(final long processId) {
        return ProcessCalls.waitpid((int) processId, new int[1], ProcessCalls.WNOHANG) == processId;
    }
}
