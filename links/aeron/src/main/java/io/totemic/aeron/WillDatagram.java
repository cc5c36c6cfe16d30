/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.aeron.protocol.HeaderFlyweight;
import io.totemic.protocol.NodeId;
import io.totemic.totem.link.LastWill;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.agrona.concurrent.UnsafeBuffer;

/** A {@link LastWill} as a frame of Aeron. */
final class WillDatagram {
    /** Kind of the frame; {@link PeerPaths} uses others. */
    static final byte KIND = 2;

    private static final int NODE_OFFSET = 8;
    private static final int NODE_DIGITS = 2 * Integer.BYTES;
    private static final int SECRET_OFFSET = NODE_OFFSET + NODE_DIGITS;
    private static final int FRAME_BYTES = SECRET_OFFSET + 2 * LastWill.SECRET_BYTES;

    private WillDatagram() {}

    /** The datagram to send when the process has ended. */
    static byte[] of(final LastWill will) {
        return ByteBuffer.allocate(FRAME_BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(HeaderFlyweight.FRAME_LENGTH_FIELD_OFFSET, FRAME_BYTES)
                .put(HeaderFlyweight.VERSION_FIELD_OFFSET, HeaderFlyweight.CURRENT_VERSION)
                .put(HeaderFlyweight.FLAGS_FIELD_OFFSET, KIND)
                .putShort(HeaderFlyweight.TYPE_FIELD_OFFSET, (short) HeaderFlyweight.HDR_TYPE_EXT)
                .put(
                        NODE_OFFSET,
                        digits(ByteBuffer.allocate(Integer.BYTES)
                                .putInt(will.node().value())
                                .array()))
                .put(SECRET_OFFSET, digits(will.secret()))
                .array();
    }

    /** Reads the will at the start of a buffer of which {@code length} bytes were received; null if there is none. */
    static LastWill read(final UnsafeBuffer frame, final int length) {
        if (length < FRAME_BYTES
                || frame.getInt(HeaderFlyweight.FRAME_LENGTH_FIELD_OFFSET, ByteOrder.LITTLE_ENDIAN) != FRAME_BYTES
                || frame.getByte(HeaderFlyweight.FLAGS_FIELD_OFFSET) != KIND) {
            return null;
        }
        final byte[] node = bytes(frame, NODE_OFFSET, Integer.BYTES);
        final byte[] secret = bytes(frame, SECRET_OFFSET, LastWill.SECRET_BYTES);
        if (node == null || secret == null || ByteBuffer.wrap(node).getInt() == 0) {
            return null;
        }
        return new LastWill(new NodeId(ByteBuffer.wrap(node).getInt()), secret);
    }

    private static byte[] digits(final byte[] bytes) {
        return HexFormat.of().formatHex(bytes).getBytes(StandardCharsets.US_ASCII);
    }

    /** Null if these are not hexadecimal digits. */
    private static byte[] bytes(final UnsafeBuffer frame, final int from, final int length) {
        final byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            final int high = Character.digit(frame.getByte(from + 2 * i), 16);
            final int low = Character.digit(frame.getByte(from + 2 * i + 1), 16);
            if (high < 0 || low < 0) {
                return null;
            }
            bytes[i] = (byte) (high << 4 | low);
        }
        return bytes;
    }

    static int frameBytes() {
        return FRAME_BYTES;
    }
}
