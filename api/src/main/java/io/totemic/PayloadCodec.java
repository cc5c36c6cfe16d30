/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

/**
 * Converts the messages of a group to bytes and back. All members of a group must use the same codec.
 *
 * <p>Called by any thread, also concurrently.
 *
 * @param <T> type of the messages
 */
public interface PayloadCodec<T> {

    /** For messages that are byte arrays. */
    PayloadCodec<byte[]> BYTES = new PayloadCodec<>() {
        @Override
        public byte[] encode(final byte[] message) {
            return message;
        }

        @Override
        public byte[] decode(final byte[] payload) {
            return payload;
        }
    };

    /**
     * Encodes a message.
     *
     * @throws UnsendableMessageException if the message cannot be encoded, or would mean something else on another node
     */
    byte[] encode(T message);

    /**
     * Decodes a message. The payload must not be modified.
     *
     * @throws UnreadableMessageException if the payload is not a valid message
     */
    T decode(byte[] payload);
}
