/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

import io.totemic.protocol.message.Forward;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Frame type 9. After the header: ring id, reservation i32, number i32, confirmed seq i32, may lack u8, urgent u8, and
 * the packet.
 */
final class ForwardCodec {

    private static final int RING_ID_OFFSET = FrameLayout.HEADER_LENGTH;
    private static final int RESERVATION_OFFSET = RING_ID_OFFSET + FrameLayout.RING_ID_LENGTH;
    private static final int NUMBER_OFFSET = RESERVATION_OFFSET + Integer.BYTES;
    private static final int CONFIRMED_OFFSET = NUMBER_OFFSET + Integer.BYTES;
    private static final int MAY_LACK_OFFSET = CONFIRMED_OFFSET + Integer.BYTES;
    private static final int URGENT_OFFSET = MAY_LACK_OFFSET + 1;
    private static final int PACKET_OFFSET = URGENT_OFFSET + 1;

    private ForwardCodec() {}

    static int encode(final Forward forward, final MutableDirectBuffer buffer, final int offset) {
        FrameLayout.putHeader(
                buffer, offset, FrameLayout.TYPE_FORWARD, 0, forward.sender().value());
        RingIdCodec.encode(forward.ringId(), buffer, offset + RING_ID_OFFSET);
        buffer.putInt(offset + RESERVATION_OFFSET, forward.reservation(), ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(offset + NUMBER_OFFSET, forward.number(), ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(offset + CONFIRMED_OFFSET, forward.confirmedSeq(), ByteOrder.LITTLE_ENDIAN);
        buffer.putByte(offset + MAY_LACK_OFFSET, (byte) forward.mayLack());
        buffer.putByte(offset + URGENT_OFFSET, (byte) (forward.isUrgent() ? 1 : 0));
        buffer.putBytes(offset + PACKET_OFFSET, forward.packet());
        return PACKET_OFFSET + forward.packet().length;
    }

    static FrameFault check(final DirectBuffer buffer, final int offset, final int length) {
        if (length <= PACKET_OFFSET) {
            return FrameFault.LENGTH;
        }
        return RingIdCodec.isSane(buffer, offset + RING_ID_OFFSET)
                        && buffer.getInt(offset + FrameLayout.NODE_ID_OFFSET) != 0
                ? null
                : FrameFault.RANGE;
    }

    static Forward decode(
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final ByteOrder order,
            final KnownIds known) {
        final byte[] packet = new byte[length - PACKET_OFFSET];
        buffer.getBytes(offset + PACKET_OFFSET, packet);
        return new Forward(
                known.node(buffer.getInt(offset + FrameLayout.NODE_ID_OFFSET, order)),
                RingIdCodec.decode(buffer, offset + RING_ID_OFFSET, order, known),
                buffer.getInt(offset + RESERVATION_OFFSET, order),
                buffer.getInt(offset + NUMBER_OFFSET, order),
                buffer.getInt(offset + CONFIRMED_OFFSET, order),
                Byte.toUnsignedInt(buffer.getByte(offset + MAY_LACK_OFFSET)),
                buffer.getByte(offset + URGENT_OFFSET) != 0,
                packet);
    }
}
