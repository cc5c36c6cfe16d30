/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership;

import io.totemic.files.FileFailures;
import io.totemic.files.FolderSyncException;
import java.io.IOException;
import java.io.UncheckedIOException;

/** A file in the state directory cannot be written. The message names the file, the cause and the remedy. */
public final class StateFileException extends UncheckedIOException {
    private static final long serialVersionUID = 1L;

    /** The failure to write the file at this path. */
    public StateFileException(final String path, final IOException cause) {
        super(path + " cannot be written: " + FileFailures.reasonOf(cause) + ". " + remedyFor(cause), cause);
    }

    /** Java has no class of its own for this failure. */
    public static boolean lacksDescriptor(final IOException failure) {
        return String.valueOf(failure.getMessage()).contains("Too many open files");
    }

    private static String remedyFor(final IOException cause) {
        if (cause instanceof FolderSyncException) {
            return FolderSyncException.REMEDY;
        }
        return lacksDescriptor(cause)
                ? "Raise the limit on open files, or find what uses them up"
                : "Free some space on that file system, or repair it and its permissions, or choose another"
                        + " system.state_dir";
    }
}
