/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.message.Forward;
import io.totemic.protocol.message.RegularMessage;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * The payload of a frame in which a sequencer has numbered forwarded packets. To Totem this is a frame of the sequencer
 * like any other; only the messages in it have other senders. Little-endian:
 *
 * <pre>
 * version u16 = 0, type u16 = 1, reservation i32, confirmed seq i32, may lack u8, urgent u8
 * for each packet: writer i32, number i32, length u16, the packet
 * </pre>
 *
 * <p>The fields mean the same as those of a {@link Forward}, and hold the strictest demand of any packet.
 */
record Bundle(int reservation, int confirmedSeq, int mayLack, boolean isUrgent, List<Bundle.Part> parts) {

    static final int HEADER_BYTES = 14;
    static final int PART_HEADER_BYTES = 10;

    private static final byte TYPE = 1;
    private static final int VERSION_AND_TYPE = TYPE << Short.SIZE;
    private static final int MAY_LACK_OFFSET = 12;

    /** Where the packet of a forward is in the payload. */
    record Part(NodeId writer, int number, int offset, int length) {}

    /** Whether the frame claims to be a bundle. Cheap enough for each frame of a flood. */
    static boolean isIn(final RegularMessage frame) {
        final byte[] payload = frame.payload();
        return payload.length >= HEADER_BYTES && payload[PacketLayout.TYPE_OFFSET] == TYPE && !frame.isEncapsulated();
    }

    /** How many members may still lack a frame of any kind when it is delivered. */
    static int mayLack(final RegularMessage frame) {
        if (frame.isSafe()) {
            return 0;
        }
        return isIn(frame) ? Byte.toUnsignedInt(frame.payload()[MAY_LACK_OFFSET]) : Forward.ANY;
    }

    /** The frame in which {@code sequencer} numbers these forwards, which are of one reservation. */
    static RegularMessage frameOf(
            final NodeId sequencer, final int seq, final int confirmedSeq, final List<Forward> forwards) {
        int length = HEADER_BYTES;
        int mayLack = Forward.ANY;
        boolean isUrgent = false;
        for (final Forward forward : forwards) {
            length += PART_HEADER_BYTES + forward.packet().length;
            mayLack = Math.min(mayLack, forward.mayLack());
            isUrgent |= forward.isUrgent();
        }
        final ByteBuffer buffer = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(VERSION_AND_TYPE).putInt(forwards.get(0).reservation()).putInt(confirmedSeq);
        buffer.put((byte) mayLack).put((byte) (isUrgent ? 1 : 0));
        for (final Forward forward : forwards) {
            buffer.putInt(forward.sender().value()).putInt(forward.number());
            buffer.putChar((char) forward.packet().length).put(forward.packet());
        }
        return new RegularMessage(sequencer, seq, 0, forwards.get(0).ringId(), false, mayLack == 0, buffer.array());
    }

    /** The bundle in this frame; null if it has none, or a malformed one. */
    static Bundle of(final RegularMessage frame) {
        if (!isIn(frame)) {
            return null;
        }
        final ByteBuffer buffer = ByteBuffer.wrap(frame.payload()).order(ByteOrder.LITTLE_ENDIAN);
        if (buffer.getInt() != VERSION_AND_TYPE) {
            return null;
        }
        final Bundle bundle = new Bundle(
                buffer.getInt(),
                buffer.getInt(),
                Byte.toUnsignedInt(buffer.get()),
                buffer.get() != 0,
                new ArrayList<>(2));
        while (buffer.remaining() >= PART_HEADER_BYTES) {
            final int writer = buffer.getInt();
            final int number = buffer.getInt();
            final int length = buffer.getChar();
            if (writer == 0 || length > buffer.remaining()) {
                return null;
            }
            bundle.parts.add(new Part(new NodeId(writer), number, buffer.position(), length));
            buffer.position(buffer.position() + length);
        }
        return buffer.hasRemaining() ? null : bundle;
    }
}
