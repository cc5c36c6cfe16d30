/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** What the system knows about this process. */
public final class ThisProcess {

    private static final Path NAME = Path.of("/proc/self/comm");

    private ThisProcess() {}

    /**
     * Changes the name by which {@code killall}, {@code pgrep} and {@code ps} know this process. {@code pidof} looks at
     * the command line instead, which the launcher sets.
     *
     * @param name at most 15 characters
     * @throws IOException if the system refuses it
     */
    public static void rename(final String name) throws IOException {
        Files.writeString(NAME, name);
    }

    /** Ends the ignoring of SIGINT that this process has inherited. Until then the JVM installs no handler for it. */
    public static void heedInterrupts() {
        LibC.signal(LibC.SIGINT, LibC.SIG_DFL);
    }

    /**
     * Keeps the memory of this process from being swapped out, each page from its first use on.
     *
     * @throws IOException if this process may not lock as much memory
     */
    public static void lockMemory() throws IOException {
        if (LibC.mlockall(LibC.MCL_CURRENT_AND_FUTURE | LibC.MCL_ONFAULT) != 0) {
            throw new IOException("the system refuses it (errno " + LibC.errno() + ")");
        }
    }
}
