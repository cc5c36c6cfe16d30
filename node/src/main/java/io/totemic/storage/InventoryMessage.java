/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.annotation.InternalApi;
import io.totemic.protocol.NodeId;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * What nodes multicast to learn which state files the others have. Big-endian:
 *
 * <pre>
 * question   u8 = 1, asking node i32, number i64
 * answer     u8 = 2, asking node i32, number i64, the names of the files in ASCII, with a slash between two
 * </pre>
 *
 * @param files empty in a question
 */
@InternalApi
public record InventoryMessage(boolean isAnswer, NodeId asker, long number, List<String> files) {

    private static final int HEADER_BYTES = 1 + Integer.BYTES + Long.BYTES;

    /** The answer to this question. */
    public InventoryMessage answer(final List<String> names) {
        return new InventoryMessage(true, asker, number, names);
    }

    /** Encodes the message. */
    public byte[] encode() {
        final byte[] names = String.join("/", files).getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(HEADER_BYTES + names.length)
                .put((byte) (isAnswer ? 2 : 1))
                .putInt(asker.value())
                .putLong(number)
                .put(names)
                .array();
    }

    /** Empty if the bytes are no such message. */
    public static Optional<InventoryMessage> decode(final byte[] bytes) {
        final ByteBuffer buffer = ByteBuffer.wrap(bytes);
        try {
            final byte kind = buffer.get();
            final NodeId asker = new NodeId(buffer.getInt());
            final long number = buffer.getLong();
            final String names = StandardCharsets.US_ASCII.decode(buffer).toString();
            return kind == 1 || kind == 2
                    ? Optional.of(new InventoryMessage(
                            kind == 2, asker, number, names.isEmpty() ? List.of() : List.of(names.split("/", -1))))
                    : Optional.empty();
        } catch (final BufferUnderflowException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
