/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.protocol.group.Payload;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * A message at its place in the total order.
 *
 * @param service the service it is for
 * @param sender the node that originated it
 * @param ringId the ring on which it was originated
 * @param seq seq of the frame that completed it
 * @param index its position among the messages that this frame completed, from 0
 * @param bytes array that contains the body, or at least its start, among other data; read-only
 * @param offset where the body starts in {@code bytes}
 * @param length length of the body in bytes
 * @param pieces the message with its service byte if it was fragmented, else null
 */
public record DeliveredMessage(
        ServiceId service,
        NodeId sender,
        RingId ringId,
        int seq,
        int index,
        byte[] bytes,
        int offset,
        int length,
        MessagePieces pieces) {

    /** A copy of the body. */
    public byte[] body() {
        return bodyFrom(0);
    }

    /** A copy of the body from byte {@code from} on. */
    public byte[] bodyFrom(final int from) {
        return pieces == null
                ? Arrays.copyOfRange(bytes, offset + from, offset + length)
                : pieces.copy(PacketLayout.SERVICE_BYTES + from);
    }

    /** The body from byte {@code from} on; copied only if it is a small part of the array that contains it. */
    public Payload contentFrom(final int from) {
        if (pieces != null) {
            return pieces.contentFrom(PacketLayout.SERVICE_BYTES + from);
        }
        return MessagePieces.keepsMuchElse(bytes, length - from)
                ? Payload.of(bodyFrom(from))
                : Payload.of(List.of(ByteBuffer.wrap(bytes, offset + from, length - from)));
    }

    /** Whether the body from byte {@code from} on equals {@code expected}; false for any fragmented message. */
    public boolean isFrom(final int from, final byte[] expected) {
        return pieces == null && Arrays.equals(bytes, offset + from, offset + length, expected, 0, expected.length);
    }
}
