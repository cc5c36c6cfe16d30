/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.Pointer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The system log, accessed through the C library: the syslog daemon or journald, whichever listens at {@code /dev/log}.
 */
public final class SystemLog {

    private static final Path LISTENER = Path.of("/dev/log");
    private static final int LOG_PID = 1;
    private static final int FACILITY_SHIFT = 3;

    /** Kept because the C library keeps the pointer. */
    private static Pointer name;

    /** A separate class, so that the C library is not loaded where nobody listens. */
    private static final class Calls {

        static {
            Native.register(Calls.class, "c");
        }

        private Calls() {}

        static native void openlog(Pointer name, int options, int facility);

        static native void syslog(int priority, Pointer format);
    }

    private SystemLog() {}

    /** Whether a log daemon listens. Without one, lines are lost. */
    public static boolean isListening() {
        return Files.exists(LISTENER);
    }

    /** Sets the program name of all following lines, which also contain the process id. */
    public static synchronized void open(final String program) {
        final Pointer next = text(program);
        Calls.openlog(next, LOG_PID, 0);
        name = next;
    }

    /**
     * Writes a line. May block if the log daemon does not keep up.
     *
     * @param facility number of the syslog facility, 0..23
     * @param priority 0..7, where 0 is the most important
     */
    public static void write(final int facility, final int priority, final String line) {
        // The line itself is the format, without placeholders: no variable arguments follow, whose calling convention
        // differs between processors.
        Calls.syslog(facility << FACILITY_SHIFT | priority, text(line.replace("%", "%%")));
    }

    private static Pointer text(final String text) {
        final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        final Memory memory = new Memory(bytes.length + 1L);
        memory.write(0, bytes, 0, bytes.length);
        memory.setByte(bytes.length, (byte) 0);
        return memory;
    }
}
