/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

import com.sun.jna.Native;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Checks whether this host supports what the client protocol needs. */
public final class Host {

    /** Where libqb keeps its shared memory. */
    public static final Path SHARED_MEMORY = Path.of("/dev/shm");

    private static final long CLIENT_BYTES = 4L * 1024 * 1024;

    private Host() {}

    /** What is missing, as the rest of a sentence; empty if nothing is. */
    public static Optional<String> missing() {
        final String system = System.getProperty("os.name");
        final String processor = System.getProperty("os.arch");
        if (!system.equals("Linux")) {
            return Optional.of("this requires Linux, not " + system);
        }
        if (!(processor.equals("amd64") || processor.equals("aarch64"))
                || ByteOrder.nativeOrder() != ByteOrder.LITTLE_ENDIAN) {
            return Optional.of("this is not supported on processors of type " + processor);
        }
        if (!Files.isWritable(SHARED_MEMORY)) {
            return Optional.of(SHARED_MEMORY + " is not writable");
        }
        if (SHARED_MEMORY.toFile().getTotalSpace() > 0 && SHARED_MEMORY.toFile().getUsableSpace() < CLIENT_BYTES) {
            return Optional.of(SHARED_MEMORY + " is full: each client needs 4 MiB there");
        }
        return Library.PROBLEM;
    }

    /** Whether the C library can be called, on a system that is known to be Linux. */
    public static boolean canCallLibrary() {
        return Library.PROBLEM.isEmpty();
    }

    /** Keeps the first failure: later attempts say only that a class cannot be initialised. */
    private static final class Library {
        private static final Optional<String> PROBLEM = load();

        private static Optional<String> load() {
            try {
                Native.getLastError();
            } catch (final LinkageError notLoaded) {
                return Optional.of("the native library of JNA cannot be loaded (is its folder mounted noexec?): "
                        + notLoaded.getMessage());
            }
            try {
                LibC.gnu_get_libc_version();
                return Optional.empty();
            } catch (final LinkageError otherLibrary) {
                return Optional.of("the GNU C library cannot be called: " + otherLibrary.getMessage());
            }
        }
    }
}
