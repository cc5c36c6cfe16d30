/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.credentials;

import io.totemic.annotation.InternalApi;
import io.totemic.files.MarkedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Small files of text, as editors and shells save them. */
@InternalApi
public final class SavedText {

    /** Why a text has zeros. */
    static final String UNMARKED = "the file has UTF-16 without a byte order mark at its start: save it as UTF-8";

    private static final int BYTES_MAX = 1024 * 1024;

    private SavedText() {}

    /** The content of a file. It may be a pipe, so its size is not asked for. */
    public static byte[] read(final Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            final byte[] bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) {
                throw new IOException("it has more than " + BYTES_MAX + " bytes, which is the limit");
            }
            return bytes;
        }
    }

    /**
     * Decodes UTF-8, or UTF-16 as PowerShell writes it. Files that were joined have byte order marks in the middle too,
     * and a copy from a browser may have spaces that do not break.
     */
    public static String decode(final byte[] bytes) {
        return MarkedText.decode(bytes, StandardCharsets.UTF_8)
                .replace("\uFEFF", "")
                .replace('\u00A0', ' ');
    }
}
