/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.files;

import io.totemic.annotation.InternalApi;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;

/** A file system has no way to make the names in a folder durable, so neither space nor a retry helps. */
@InternalApi
public final class FolderSyncException extends IOException {
    /** What to do if the folder is a state directory. */
    public static final String REMEDY = "Choose a system.state_dir on another file system";

    private static final long serialVersionUID = 1L;

    /** Java gives only the texts of EINVAL, ENOTSUP and ENOSYS. */
    private static final Set<String> UNSUPPORTED =
            Set.of("Invalid argument", "Operation not supported", "Not supported", "Function not implemented");

    FolderSyncException(final Path folder, final IOException cause) {
        super(
                "the file system of " + folder + " cannot sync a folder (" + cause.getMessage()
                        + "), so a power failure could lose its files",
                cause);
    }

    static boolean isLackOfSupport(final IOException failure) {
        return UNSUPPORTED.contains(String.valueOf(failure.getMessage()));
    }
}
