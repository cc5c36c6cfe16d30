/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.recorder;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Lines in a buffer of fixed size, where new ones overwrite the oldest.
 *
 * <p>A line is preceded by its length (u32), a CRC-32C (u32), its number (u64) and its place in the whole file (u64),
 * all little-endian, and padded to 8 bytes. The CRC covers the salt of the file and all that follows it. A reader looks
 * for lines at each multiple of 8 bytes, so one that is damaged or half overwritten costs only itself. A line is never
 * split: if it does not fit before the end of the buffer, the rest of the buffer is cleared.
 *
 * <p>Not thread-safe.
 */
final class RecordedLines {

    /** Longer lines are truncated. */
    static final int LINE_MAX_BYTES = 2048;

    private static final int ALIGNMENT = 8;
    private static final int CHECKSUM_OFFSET = 4;
    private static final int NUMBER_OFFSET = 8;
    private static final int PLACE_OFFSET = 16;
    private static final int TEXT_OFFSET = 24;

    /**
     * A line that was read.
     *
     * @param number how many lines were written to this buffer before it
     * @param place how many lines were written to all buffers of the file before it
     */
    record Line(long number, long place, String text) {}

    /** Takes the bytes of lines. */
    @FunctionalInterface
    interface Sink {
        /** Stores all that remains of {@code bytes} at this position of the buffer. */
        void put(int position, ByteBuffer bytes);
    }

    /** Null if lines are only written. */
    private final ByteBuffer buffer;

    private final Sink sink;
    private final int capacity;
    private final long salt;
    private final CRC32C checksum = new CRC32C();
    private final ByteBuffer entry =
            ByteBuffer.allocate(TEXT_OFFSET + LINE_MAX_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private int position;
    private long written;

    /**
     * Writes to or reads from {@code buffer}, from its beginning.
     *
     * @param buffer little-endian; zeros at first
     * @param salt distinguishes the lines of a file from all others
     */
    RecordedLines(final ByteBuffer buffer, final long salt) {
        this.buffer = buffer;
        this.salt = salt;
        capacity = buffer.capacity();
        sink = (at, bytes) -> buffer.put(at, bytes, bytes.position(), bytes.remaining());
    }

    /** Only writes, to a buffer of this capacity that is behind {@code sink}. */
    RecordedLines(final Sink sink, final int capacity, final long salt) {
        this.sink = sink;
        this.capacity = capacity;
        this.salt = salt;
        buffer = null;
    }

    /** Appends a line with its place in the file. */
    void append(final String line, final long place) {
        final byte[] text = line.getBytes(StandardCharsets.UTF_8);
        final int length = Math.min(text.length, LINE_MAX_BYTES);
        final int whole = aligned(TEXT_OFFSET + length);
        if (position + whole > capacity) {
            sink.put(position, ByteBuffer.allocate(capacity - position));
            position = 0;
        }
        entry.clear().putLong(whole - ALIGNMENT, 0);
        entry.put(TEXT_OFFSET, text, 0, length);
        entry.putLong(NUMBER_OFFSET, written);
        entry.putLong(PLACE_OFFSET, place);
        entry.putInt(CHECKSUM_OFFSET, checksumAt(entry, 0, length));
        entry.putInt(0, length);
        sink.put(position, entry.limit(whole));
        position += whole;
        written++;
    }

    /** Number of lines that were appended. */
    long written() {
        return written;
    }

    /** All undamaged lines, in the order of their numbers. */
    List<Line> read() {
        final List<Line> lines = new ArrayList<>();
        int at = 0;
        while (at + TEXT_OFFSET <= buffer.capacity()) {
            final int length = buffer.getInt(at);
            final boolean isLine = length > 0
                    && length <= LINE_MAX_BYTES
                    && length <= buffer.capacity() - at - TEXT_OFFSET
                    && buffer.getInt(at + CHECKSUM_OFFSET) == checksumAt(buffer, at, length);
            if (isLine) {
                final byte[] text = new byte[length];
                buffer.get(at + TEXT_OFFSET, text);
                lines.add(new Line(
                        buffer.getLong(at + NUMBER_OFFSET),
                        buffer.getLong(at + PLACE_OFFSET),
                        new String(text, StandardCharsets.UTF_8)));
            }
            at += isLine ? aligned(TEXT_OFFSET + length) : ALIGNMENT;
        }
        lines.sort(Comparator.comparingLong(Line::number));
        return lines;
    }

    private int checksumAt(final ByteBuffer bytes, final int at, final int length) {
        checksum.reset();
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            checksum.update((int) (salt >>> shift));
        }
        checksum.update(bytes.duplicate().position(at + NUMBER_OFFSET).limit(at + TEXT_OFFSET + length));
        return (int) checksum.getValue();
    }

    private static int aligned(final int length) {
        return (length + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
    }
}
