/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import io.totemic.annotation.InternalApi;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads files with settings, which are small unless the wrong file was named. */
@InternalApi
public final class SmallFile {

    /** Enough for the longest nodelist with all links. */
    private static final int MAX_BYTES = 1024 * 1024;

    private SmallFile() {}

    /**
     * The content of a file.
     *
     * @throws IOException if it cannot be read, or is too long
     */
    public static byte[] read(final Path file) throws IOException {
        // Not by its size, which a pipe or a device does not have.
        try (InputStream in = Files.newInputStream(file)) {
            final byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IOException("it has more than " + MAX_BYTES + " bytes, which is the limit");
            }
            return bytes;
        }
    }
}
