/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Finds the classes of some modules in {@code lib/modules}, the file in which a JDK has those of all. The JDK's own
 * reader does not tell where they are, and needs most of a second to list them.
 */
final class JavaImage {
    static final int PAGE_BYTES = 4096;

    private static final int MAGIC = 0xCAFEDADA;
    private static final int MAJOR_VERSION = 1;
    private static final int HEADER_BYTES = 28;

    // The kinds of attributes of an entry.
    private static final int END = 0;
    private static final int MODULE = 1;
    private static final int PACKAGE = 2;
    private static final int OFFSET = 5;
    private static final int COMPRESSED_SIZE = 6;
    private static final int SIZE = 7;

    private final ByteBuffer image;
    private final int entries;
    private final int attributesAt;
    private final int namesAt;
    private final int contentsAt;

    /**
     * Reads the header of the mapped file.
     *
     * @throws IOException if it has another format
     */
    JavaImage(final ByteBuffer mapped) throws IOException {
        image = mapped.duplicate().order(ByteOrder.nativeOrder());
        if (image.capacity() < HEADER_BYTES || image.getInt(0) != MAGIC || image.getInt(4) >>> 16 != MAJOR_VERSION) {
            throw new IOException("the modules of this JDK have an unknown format");
        }
        entries = image.getInt(16);
        attributesAt = HEADER_BYTES + 2 * Integer.BYTES * entries;
        namesAt = attributesAt + image.getInt(20);
        contentsAt = namesAt + image.getInt(24);
    }

    /**
     * The numbers of the pages that hold the index, and the classes and resources of these parts.
     *
     * @param parts modules such as {@code java.sql}, and packages such as {@code java.desktop/java/beans}
     */
    BitSet pagesOf(final Set<String> parts) {
        final BitSet pages = new BitSet();
        add(pages, 0, contentsAt);
        final Map<Long, Boolean> isWanted = new HashMap<>();
        for (int entry = 0; entry < entries; entry++) {
            final long[] values = attributesOf(entry);
            if (isWanted.computeIfAbsent(
                    values[MODULE] << Integer.SIZE | values[PACKAGE], any -> isIn(parts, values))) {
                final long bytes = values[COMPRESSED_SIZE] == 0 ? values[SIZE] : values[COMPRESSED_SIZE];
                add(pages, contentsAt + values[OFFSET], bytes);
            }
        }
        return pages;
    }

    private boolean isIn(final Set<String> parts, final long[] attributes) {
        final String module = nameAt((int) attributes[MODULE]);
        return parts.contains(module) || parts.contains(module + "/" + nameAt((int) attributes[PACKAGE]));
    }

    private static void add(final BitSet pages, final long from, final long bytes) {
        pages.set((int) (from / PAGE_BYTES), (int) ((from + bytes + PAGE_BYTES - 1) / PAGE_BYTES));
    }

    /** Each attribute has a byte with its kind and its length, and then its value with the high byte first. */
    private long[] attributesOf(final int entry) {
        final long[] values = new long[1 << 5];
        int at = attributesAt + image.getInt(HEADER_BYTES + Integer.BYTES * (entries + entry));
        for (int head = image.get(at++) & 0xFF; head >>> 3 != END; head = image.get(at++) & 0xFF) {
            for (int left = head & 7; left >= 0; left--) {
                values[head >>> 3] = values[head >>> 3] << 8 | (image.get(at++) & 0xFF);
            }
        }
        return values;
    }

    private String nameAt(final int offset) {
        int length = 0;
        while (image.get(namesAt + offset + length) != 0) {
            length++;
        }
        return StandardCharsets.UTF_8
                .decode(image.slice(namesAt + offset, length))
                .toString();
    }
}
