/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;

/** A file in the state directory cannot be written. The message names the file, the cause and the remedy. */
public final class StateFileException extends UncheckedIOException {
    private static final long serialVersionUID = 1L;

    /** The failure to write the file at this path. */
    public StateFileException(final String path, final IOException cause) {
        super(
                path + " cannot be written: " + reasonOf(cause) + ". Free some space on that file system, or repair"
                        + " it and its permissions, or choose another system.state_dir",
                cause);
    }

    private static String reasonOf(final IOException cause) {
        if (cause instanceof FileSystemException refusal) {
            return refusal.getReason() == null ? cause.getClass().getSimpleName() : refusal.getReason();
        }
        return cause.getMessage();
    }
}
