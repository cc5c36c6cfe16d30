/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The longest receive buffer that this host grants a process, lowered until this is closed. Needs root. */
final class ReceiveBufferLimit implements AutoCloseable {

    private static final Path LIMIT = Path.of("/proc/sys/net/core/rmem_max");

    private final String before;
    private final Thread atExit = new Thread(this::restore, "restore-rmem-max");

    ReceiveBufferLimit(final int bytes) throws IOException {
        // The file must be read at once.
        before = Files.readAllLines(LIMIT).get(0);
        Runtime.getRuntime().addShutdownHook(atExit);
        Files.writeString(LIMIT, String.valueOf(bytes));
    }

    /** What the limit was, and will be. */
    String before() {
        return before;
    }

    private void restore() {
        try {
            Files.writeString(LIMIT, before);
        } catch (final IOException refused) {
            System.err.println(LIMIT + " could not be set back to " + before + ": " + refused);
        }
    }

    @Override
    public void close() {
        restore();
        Runtime.getRuntime().removeShutdownHook(atExit);
    }
}
