/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.logging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The journal of systemd, which collects both the syslog and the standard error of services. */
final class Journal {

    private static final Path STANDARD_ERROR = Path.of("/proc/self/fd/2");

    private Journal() {}

    /**
     * Whether lines on standard error go to the journal, so that those in syslog need not be repeated there.
     *
     * @param stream the value of {@code $JOURNAL_STREAM}: device and inode of the journal's socket; may be null
     */
    static boolean isStandardError(final String stream) {
        return stream != null && isSame(stream, STANDARD_ERROR);
    }

    /** Whether {@code stream} names this file; the variable is inherited, while the output may be redirected. */
    static boolean isSame(final String stream, final Path file) {
        try {
            return stream.equals(Files.getAttribute(file, "unix:dev") + ":" + Files.getAttribute(file, "unix:ino"));
        } catch (final IOException | UnsupportedOperationException unknown) {
            return false;
        }
    }
}
