/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.ipc.core.tool.ToolProtocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/** The directory for what a node needs only while it runs, out of reach of other users and of cleaners. */
public final class RunDirectory {
    private static final Path PATH = Path.of(ToolProtocol.RUN_DIRECTORY);

    private RunDirectory() {}

    /** Creates it if need be. Empty if this process may not write there. */
    public static Optional<Path> prepare() {
        try {
            if (!Files.exists(PATH)) {
                // Whatever the umask is: tools of other users must get in.
                Files.setPosixFilePermissions(
                        Files.createDirectories(PATH), PosixFilePermissions.fromString("rwxr-xr-x"));
            }
            return Optional.of(PATH).filter(Files::isWritable);
        } catch (final IOException unprivileged) {
            return Optional.empty();
        }
    }
}
