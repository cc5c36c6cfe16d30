/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.files;

import io.totemic.annotation.InternalApi;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/** The one rule by which a file becomes text: its byte order mark names its encoding. */
@InternalApi
public final class MarkedText {

    private MarkedText() {}

    /** The text without its mark. A file that has none is in {@code unmarked}. */
    @SuppressWarnings("deprecation") // an application may have a Commons IO before 2.12, which lacks the builder
    public static String decode(final byte[] file, final Charset unmarked) {
        try (BOMInputStream in = new BOMInputStream(
                new ByteArrayInputStream(file), ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)) {
            return new String(in.readAllBytes(), in.hasBOM() ? Charset.forName(in.getBOMCharsetName()) : unmarked);
        } catch (final IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }
}
