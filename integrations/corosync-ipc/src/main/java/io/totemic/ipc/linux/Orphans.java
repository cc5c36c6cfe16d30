/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

/** Processes whose parent has ended before them. */
public final class Orphans {

    private Orphans() {}

    /**
     * From now on, orphans among the descendants of this process become its children, instead of children of the init
     * process. So no descendant can get away.
     */
    public static void adopt() {
        if (LibC.prctl(LibC.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0) != 0) {
            throw new IllegalStateException("orphans cannot be adopted: error " + LibC.errno() + " of prctl");
        }
    }

    /**
     * Removes an adopted process from the process table if it has ended. Not for processes that the JVM has started: it
     * would wait for their exit status in vain.
     *
     * @return whether it has ended
     */
    public static boolean reap(final long processId) {
        return LibC.waitpid((int) processId, 0, LibC.WNOHANG) == processId;
    }
}
