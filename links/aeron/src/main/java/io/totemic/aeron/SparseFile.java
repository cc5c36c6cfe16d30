/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.SystemUtil;

/** Aeron touches all 11 MiB of its file for commands and counters when it starts, and then uses only a few pages. */
final class SparseFile {

    private static final int PAGE_BYTES = 4096;

    private SparseFile() {}

    /**
     * Gives the pages of a mapped file that hold only zeros back to the system. Nothing may touch the mapping
     * meanwhile. Does nothing on systems other than Linux, which may not let a mapped file shrink.
     */
    static void releaseEmptyPages(final Path path) {
        if (!SystemUtil.isLinux()) {
            return;
        }
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            final long length = file.length();
            final Map<Long, byte[]> used = new TreeMap<>();
            final byte[] page = new byte[PAGE_BYTES];
            final byte[] empty = new byte[PAGE_BYTES];
            for (long at = 0; at < length; at += PAGE_BYTES) {
                file.readFully(page);
                if (!Arrays.equals(page, empty)) {
                    used.put(at, page.clone());
                }
            }
            file.setLength(0);
            file.setLength(length);
            for (final Map.Entry<Long, byte[]> each : used.entrySet()) {
                file.seek(each.getKey());
                file.write(each.getValue());
            }
        } catch (final IOException failure) {
            throw new UncheckedIOException("cannot rewrite " + path, failure);
        }
    }
}
