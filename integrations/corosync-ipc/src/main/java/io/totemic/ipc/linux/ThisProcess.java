/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

import com.sun.jna.StringArray;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** What the system knows about this process. */
public final class ThisProcess {

    private static final Path NAME = Path.of("/proc/self/comm");

    private static final long CLOSE_RANGE = 436;
    private static final long CLOSE_RANGE_CLOEXEC = 4;

    /** FIOCLEX. */
    private static final long CLOSE_ON_EXEC = 0x5451;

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
            throw refusal();
        }
    }

    /**
     * The command line of this process. ISO 8859-1 keeps each byte as it is.
     *
     * @throws IOException if the system does not tell it
     */
    public static List<String> arguments() throws IOException {
        final String line = Files.readString(Path.of("/proc/self/cmdline"), StandardCharsets.ISO_8859_1);
        return List.of(line.substring(0, line.length() - 1).split("\0", -1));
    }

    /**
     * Replaces this process by a new JVM with the same process id, which inherits the open descriptors but those of
     * jars. Returns only by an exception.
     *
     * @throws IOException if the system refuses it
     */
    public static void replaceBy(final List<String> arguments) throws IOException {
        for (final File descriptor : Objects.requireNonNullElse(new File("/proc/self/fd").listFiles(), new File[0])) {
            if (descriptor.getCanonicalPath().endsWith(".jar")) {
                LibC.ioctl(Integer.parseInt(descriptor.getName()), CLOSE_ON_EXEC, 0);
            }
        }
        LibC.execv(
                System.getProperty("java.home") + "/bin/java",
                new StringArray(arguments.toArray(String[]::new), "ISO-8859-1"));
        throw refusal();
    }

    /**
     * The same with its own command line, and without its descriptors.
     *
     * @throws IOException if the system refuses it, as Linux before 5.11 does
     */
    public static void startAgain() throws IOException {
        if (LibC.syscall(CLOSE_RANGE, 3, Integer.MAX_VALUE, CLOSE_RANGE_CLOEXEC, 0, 0, 0) != 0) {
            throw refusal();
        }
        replaceBy(arguments());
    }

    private static IOException refusal() {
        return new IOException("the system refuses it (errno " + LibC.errno() + ")");
    }
}
