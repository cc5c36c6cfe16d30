/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.message.GroupNote;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** Frame type 8. After the header: the ring id, the number of the member i32, length u8, content. */
final class GroupNoteCodec {

    private static final int RING_ID_OFFSET = 13;
    private static final int MEMBER_OFFSET = 25;
    private static final int LENGTH_OFFSET = 29;
    private static final int CONTENT_OFFSET = 30;

    private GroupNoteCodec() {}

    static int encode(final GroupNote note, final MutableDirectBuffer buffer, final int offset) {
        FrameLayout.putHeader(
                buffer, offset, FrameLayout.TYPE_GROUP_NOTE, 0, note.sender().value());
        RingIdCodec.encode(note.ringId(), buffer, offset + RING_ID_OFFSET);
        buffer.putInt(offset + MEMBER_OFFSET, note.member(), ByteOrder.LITTLE_ENDIAN);
        buffer.putByte(offset + LENGTH_OFFSET, (byte) note.content().length);
        buffer.putBytes(offset + CONTENT_OFFSET, note.content());
        return CONTENT_OFFSET + note.content().length;
    }

    static FrameFault check(final DirectBuffer buffer, final int offset, final int length) {
        if (length < CONTENT_OFFSET || length != CONTENT_OFFSET + contentBytes(buffer, offset)) {
            return FrameFault.LENGTH;
        }
        final boolean isSane = contentBytes(buffer, offset) <= GroupNote.CONTENT_BYTES_MAX
                && RingIdCodec.isSane(buffer, offset + RING_ID_OFFSET)
                && buffer.getInt(offset + FrameLayout.NODE_ID_OFFSET) != 0;
        return isSane ? null : FrameFault.RANGE;
    }

    static GroupNote decode(final DirectBuffer buffer, final int offset, final ByteOrder order) {
        final byte[] content = new byte[contentBytes(buffer, offset)];
        buffer.getBytes(offset + CONTENT_OFFSET, content);
        return new GroupNote(
                new NodeId(buffer.getInt(offset + FrameLayout.NODE_ID_OFFSET, order)),
                RingIdCodec.decode(buffer, offset + RING_ID_OFFSET, order),
                buffer.getInt(offset + MEMBER_OFFSET, order),
                content);
    }

    private static int contentBytes(final DirectBuffer buffer, final int offset) {
        return Byte.toUnsignedInt(buffer.getByte(offset + LENGTH_OFFSET));
    }
}
