/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.credentials;

import io.totemic.annotation.InternalApi;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Small files of text, as editors and shells save them. */
@InternalApi
public final class SavedText {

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
        return new String(bytes, charsetOf(bytes)).replace("\uFEFF", "").replace('\u00A0', ' ');
    }

    private static Charset charsetOf(final byte[] bytes) {
        if (bytes.length < 2) {
            return StandardCharsets.UTF_8;
        }
        if ((bytes[0] == (byte) 0xFF && bytes[1] == (byte) 0xFE) || (bytes[0] > 0 && bytes[1] == 0)) {
            return StandardCharsets.UTF_16LE;
        }
        return (bytes[0] == (byte) 0xFE && bytes[1] == (byte) 0xFF) || (bytes[0] == 0 && bytes[1] > 0)
                ? StandardCharsets.UTF_16BE
                : StandardCharsets.UTF_8;
    }
}
