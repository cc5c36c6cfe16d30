/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * A file with a content of fixed length. Little-endian: the content, format u32 = 2, and the CRC-32C of the file's name
 * and these bytes.
 */
public record CheckedFile(StateFiles files, String name, int contentBytes) {
    /** The format that is written. */
    public static final int FORMAT = 2;

    private static final int TRAILER_BYTES = 2 * Integer.BYTES;

    /** The checksum of a file. It covers the name, so that the file of one node does not pass for that of another. */
    public static int checksum(final String name, final byte[] bytes, final int lengthBytes) {
        final CRC32C checksum = new CRC32C();
        checksum.update(name.getBytes(StandardCharsets.UTF_8));
        checksum.update(bytes, 0, lengthBytes);
        return (int) checksum.getValue();
    }

    /** Reads the file, and says how it is. */
    public FileCondition condition() {
        return files.read(name).map(this::conditionOf).orElse(FileCondition.ABSENT);
    }

    /** The content; empty if the file is absent or damaged. */
    public Optional<ByteBuffer> read() {
        return files.read(name)
                .filter(bytes -> conditionOf(bytes) != FileCondition.DAMAGED)
                .map(bytes -> over(bytes).limit(contentBytes));
    }

    private FileCondition conditionOf(final byte[] bytes) {
        // A later format may have more fields before the checksum.
        final int end = bytes.length - Integer.BYTES;
        return bytes.length >= contentBytes + TRAILER_BYTES && over(bytes).getInt(end) == checksum(name, bytes, end)
                ? FileCondition.INTACT
                : FileCondition.DAMAGED;
    }

    /** Replaces the content by what {@code content} puts into a buffer. Not thread-safe. */
    public void write(final Consumer<ByteBuffer> content) throws IOException {
        final byte[] bytes = new byte[contentBytes + TRAILER_BYTES];
        final ByteBuffer buffer = over(bytes);
        content.accept(buffer);
        buffer.putInt(FORMAT);
        buffer.putInt(checksum(name, bytes, buffer.position()));
        files.write(name, bytes);
    }

    private static ByteBuffer over(final byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** The path of the file. */
    @Override
    public String toString() {
        return files.pathOf(name);
    }
}
