/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** The small files of a state directory, each of which is replaced as a whole. Its methods block. */
public interface StateFiles {
    /** The files in this directory, which must exist before one is written. */
    static StateFiles in(final Path directory) {
        return new DurableFiles(directory);
    }

    /**
     * The content of a file; empty if there is no such file.
     *
     * @throws java.io.UncheckedIOException if it exists but cannot be read
     */
    Optional<byte[]> read(String name);

    /** Returns when the content is on disk. After a power failure the file has either its old or its new content. */
    void write(String name, byte[] content) throws IOException;

    /** Renames a file if it exists, and returns when that is on disk. Replaces a file with the new name. */
    void rename(String name, String newName) throws IOException;

    /** Where an operator finds this file. */
    String pathOf(String name);
}
