/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The output of a serializer of Pekko, with what Pekko needs to read it. {@link SerializedPayloads} has the layout. */
record Envelope(int serializer, String manifest, byte[] content) {
    static final byte KIND = 2;

    private static final int BYTE_ARRAYS = 4;
    private static final int LONGS = 18;
    private static final int INTEGERS = 19;
    private static final int STRINGS = 20;
    private static final int BOOLEANS = 35;

    /** As Pekko's own serializers write these five types, also if the application has bound one to another. */
    static Optional<Envelope> ofPrimitive(final Object key) {
        return switch (key) {
            case String text -> of(STRINGS, text.getBytes(StandardCharsets.UTF_8));
            case Long number ->
                of(LONGS, littleEndian(Long.BYTES).putLong(number).array());
            case Integer number ->
                of(INTEGERS, littleEndian(Integer.BYTES).putInt(number).array());
            case Boolean flag -> of(BOOLEANS, new byte[] {(byte) (flag ? 1 : 0)});
            case byte[] bytes -> of(BYTE_ARRAYS, bytes);
            case null, default -> Optional.empty();
        };
    }

    /** The reverse of {@link #ofPrimitive}; empty for the output of any other serializer. */
    Optional<Object> primitive() {
        final ByteBuffer buffer = ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN);
        return switch (serializer) {
            case STRINGS -> Optional.of(new String(content, StandardCharsets.UTF_8));
            case LONGS -> Optional.of(buffer.getLong());
            case INTEGERS -> Optional.of(buffer.getInt());
            case BOOLEANS -> Optional.of(buffer.get() != 0);
            case BYTE_ARRAYS -> Optional.of(content);
            default -> Optional.empty();
        };
    }

    private static Optional<Envelope> of(final int serializer, final byte[] content) {
        return Optional.of(new Envelope(serializer, "", content));
    }

    private static ByteBuffer littleEndian(final int length) {
        return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Reads what follows the kind. */
    static Envelope read(final ByteBuffer buffer) {
        final int serializer = buffer.getInt();
        final byte[] manifest = new byte[Short.toUnsignedInt(buffer.getShort())];
        buffer.get(manifest);
        final byte[] content = new byte[buffer.remaining()];
        buffer.get(content);
        return new Envelope(serializer, new String(manifest, StandardCharsets.UTF_8), content);
    }

    byte[] toPayload() {
        final byte[] name = manifest.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(1 + Integer.BYTES + Short.BYTES + name.length + content.length)
                .put(KIND)
                .putInt(serializer)
                .putShort((short) name.length)
                .put(name)
                .put(content)
                .array();
    }
}
