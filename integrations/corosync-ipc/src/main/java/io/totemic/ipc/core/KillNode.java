/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import io.totemic.protocol.NodeId;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The command to end another node, which is multicast to all nodes: 1 for the format, the node u32 little-endian, the
 * reason in UTF-8.
 *
 * @param node the node that must end
 * @param reason logged by that node
 */
public record KillNode(NodeId node, String reason) {

    private static final byte FORMAT = 1;
    private static final int HEADER_BYTES = 5;

    /** Decodes a message of another node; null if this build does not understand it. */
    public static KillNode decode(final byte[] message) {
        if (message.length < HEADER_BYTES || message[0] != FORMAT) {
            return null;
        }
        final int nodeId = new UnsafeBuffer(message).getInt(1, ByteOrder.LITTLE_ENDIAN);
        return nodeId == 0
                ? null
                : new KillNode(
                        new NodeId(nodeId),
                        new String(message, HEADER_BYTES, message.length - HEADER_BYTES, StandardCharsets.UTF_8));
    }

    /** Encodes the message. */
    public byte[] encode() {
        final byte[] text = reason.getBytes(StandardCharsets.UTF_8);
        final byte[] message = new byte[HEADER_BYTES + text.length];
        final UnsafeBuffer buffer = new UnsafeBuffer(message);
        buffer.putByte(0, FORMAT);
        buffer.putInt(1, node.value(), ByteOrder.LITTLE_ENDIAN);
        buffer.putBytes(HEADER_BYTES, text);
        return message;
    }
}
