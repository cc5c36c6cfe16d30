/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.protocol.ByteSource;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Bytes that continue a file, as the {@link NodeLog} stores them. Big-endian:
 *
 * <pre>
 * length of the name u8, name, salt i32, position i64, length i32, bytes
 * </pre>
 *
 * @param salt of the file, which tells it from the earlier and later files of its name
 * @param position the length of all records before these bytes, without their headers
 * @param bytes empty in an <i>anchor</i>, which only says that this log continues the file
 */
record LogPart(String name, int salt, long position, byte[] bytes) {

    private static final int FIELD_BYTES = 1 + Integer.BYTES + Long.BYTES + Integer.BYTES;

    static LogPart anchor(final String name, final int salt) {
        return new LogPart(name, salt, 0, new byte[0]);
    }

    long end() {
        return position + bytes.length;
    }

    /** The names of state files are ASCII. */
    int sizeBytes() {
        return FIELD_BYTES + name.length() + bytes.length;
    }

    static byte[] encode(final List<LogPart> parts) {
        int sizeBytes = 0;
        for (final LogPart part : parts) {
            sizeBytes += part.sizeBytes();
        }
        final ByteBuffer buffer = ByteBuffer.allocate(sizeBytes);
        for (final LogPart part : parts) {
            buffer.put((byte) part.name.length()).put(part.name.getBytes(StandardCharsets.US_ASCII));
            buffer.putInt(part.salt).putLong(part.position);
            buffer.putInt(part.bytes.length).put(part.bytes);
        }
        return buffer.array();
    }

    /**
     * Takes the next part from a record.
     *
     * @throws java.nio.BufferUnderflowException if the record ends before the part does
     */
    static LogPart take(final ByteSource record) {
        final byte[] name = record.take(Byte.toUnsignedInt(record.take(1)[0]));
        return new LogPart(
                new String(name, StandardCharsets.US_ASCII),
                record.takeInt(),
                ByteBuffer.wrap(record.take(Long.BYTES)).getLong(),
                record.take(record.takeInt()));
    }
}
