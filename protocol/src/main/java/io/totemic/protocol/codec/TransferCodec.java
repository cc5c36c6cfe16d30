/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.message.DiskReceipt;
import io.totemic.protocol.message.Fetch;
import io.totemic.protocol.message.Segment;
import io.totemic.protocol.message.TransferId;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Frame types 14 and 15. The header names the sender and the receiver. Then both have the ring sequence i64, the round
 * (node i32, member i32, number i64), the receiving member i32, the number of the fetch i32, an offset i32 and a
 * length i32. A {@link Fetch} ends with the bytes that its sender has i32. A {@link Segment} goes on with the ready
 * bytes i32, the total i32, and its bytes.
 */
final class TransferCodec {

    private static final int RING_SEQ_OFFSET = FrameLayout.HEADER_LENGTH;
    private static final int OPENER_OFFSET = RING_SEQ_OFFSET + Long.BYTES;
    private static final int OPENING_MEMBER_OFFSET = OPENER_OFFSET + Integer.BYTES;
    private static final int ROUND_OFFSET = OPENING_MEMBER_OFFSET + Integer.BYTES;
    private static final int MEMBER_OFFSET = ROUND_OFFSET + Long.BYTES;
    private static final int NUMBER_OFFSET = MEMBER_OFFSET + Integer.BYTES;
    private static final int FIRST_BYTE_OFFSET = NUMBER_OFFSET + Integer.BYTES;
    private static final int LENGTH_OFFSET = FIRST_BYTE_OFFSET + Integer.BYTES;

    private static final int HAVE_OFFSET = LENGTH_OFFSET + Integer.BYTES;
    private static final int FETCH_LENGTH = HAVE_OFFSET + Integer.BYTES;

    private static final int READY_OFFSET = LENGTH_OFFSET + Integer.BYTES;
    private static final int TOTAL_OFFSET = READY_OFFSET + Integer.BYTES;
    static final int SEGMENT_HEADER_LENGTH = TOTAL_OFFSET + Integer.BYTES;

    private static final ByteOrder WRITTEN = ByteOrder.LITTLE_ENDIAN;

    private TransferCodec() {}

    static int encode(final Fetch fetch, final MutableDirectBuffer buffer, final int offset) {
        final TransferId id = fetch.id();
        begin(FrameLayout.TYPE_FETCH, id.target(), id.source(), id, buffer, offset);
        putRange(fetch.number(), fetch.offset(), fetch.length(), buffer, offset);
        buffer.putInt(offset + HAVE_OFFSET, fetch.haveBytes(), WRITTEN);
        return FETCH_LENGTH;
    }

    static int encode(final Segment segment, final MutableDirectBuffer buffer, final int offset) {
        final TransferId id = segment.id();
        begin(FrameLayout.TYPE_SEGMENT, id.source(), id.target(), id, buffer, offset);
        putRange(segment.number(), segment.offset(), segment.bytes().length, buffer, offset);
        buffer.putInt(offset + READY_OFFSET, segment.readyBytes(), WRITTEN);
        buffer.putInt(offset + TOTAL_OFFSET, segment.totalBytes(), WRITTEN);
        buffer.putBytes(offset + SEGMENT_HEADER_LENGTH, segment.bytes());
        return SEGMENT_HEADER_LENGTH + segment.bytes().length;
    }

    private static void begin(
            final int type,
            final NodeId sender,
            final NodeId receiver,
            final TransferId id,
            final MutableDirectBuffer buffer,
            final int offset) {
        FrameLayout.putHeader(buffer, offset, type, 0, sender.value());
        buffer.putInt(offset + FrameLayout.TARGET_NODE_ID_OFFSET, receiver.value(), WRITTEN);
        buffer.putLong(offset + RING_SEQ_OFFSET, id.ringSeq(), WRITTEN);
        buffer.putInt(offset + OPENER_OFFSET, id.round().node().value(), WRITTEN);
        buffer.putInt(offset + OPENING_MEMBER_OFFSET, id.round().member(), WRITTEN);
        buffer.putLong(offset + ROUND_OFFSET, id.round().number(), WRITTEN);
        buffer.putInt(offset + MEMBER_OFFSET, id.member(), WRITTEN);
    }

    private static void putRange(
            final int number, final int first, final int length, final MutableDirectBuffer buffer, final int offset) {
        buffer.putInt(offset + NUMBER_OFFSET, number, WRITTEN);
        buffer.putInt(offset + FIRST_BYTE_OFFSET, first, WRITTEN);
        buffer.putInt(offset + LENGTH_OFFSET, length, WRITTEN);
    }

    static FrameFault checkFetch(final DirectBuffer buffer, final int offset, final int length, final ByteOrder order) {
        if (length != FETCH_LENGTH) {
            return FrameFault.LENGTH;
        }
        return isSane(buffer, offset, order) && buffer.getInt(offset + HAVE_OFFSET, order) >= Fetch.DONE
                ? null
                : FrameFault.RANGE;
    }

    static FrameFault checkSegment(
            final DirectBuffer buffer, final int offset, final int length, final ByteOrder order) {
        if (length < SEGMENT_HEADER_LENGTH
                || length - SEGMENT_HEADER_LENGTH != buffer.getInt(offset + LENGTH_OFFSET, order)) {
            return FrameFault.LENGTH;
        }
        final int ready = buffer.getInt(offset + READY_OFFSET, order);
        final int total = buffer.getInt(offset + TOTAL_OFFSET, order);
        final int end = buffer.getInt(offset + FIRST_BYTE_OFFSET, order) + length - SEGMENT_HEADER_LENGTH;
        final boolean isOrdered = (ready == Segment.UNKNOWN ? end == 0 : end <= ready)
                && (total == Segment.UNKNOWN || (ready >= 0 && ready <= total));
        return isSane(buffer, offset, order) && isOrdered ? null : FrameFault.RANGE;
    }

    private static boolean isSane(final DirectBuffer buffer, final int offset, final ByteOrder order) {
        final int first = buffer.getInt(offset + FIRST_BYTE_OFFSET, order);
        final int length = buffer.getInt(offset + LENGTH_OFFSET, order);
        return buffer.getInt(offset + FrameLayout.NODE_ID_OFFSET) != 0
                && buffer.getInt(offset + FrameLayout.TARGET_NODE_ID_OFFSET) != 0
                && buffer.getInt(offset + OPENER_OFFSET) != 0
                && length >= 0
                && length <= Fetch.LENGTH_MAX
                && first >= 0
                && first <= Integer.MAX_VALUE - length;
    }

    static Fetch decodeFetch(final DirectBuffer buffer, final int offset, final ByteOrder order, final KnownIds known) {
        return new Fetch(
                idOf(FrameLayout.TARGET_NODE_ID_OFFSET, FrameLayout.NODE_ID_OFFSET, buffer, offset, order, known),
                buffer.getInt(offset + NUMBER_OFFSET, order),
                buffer.getInt(offset + HAVE_OFFSET, order),
                buffer.getInt(offset + FIRST_BYTE_OFFSET, order),
                buffer.getInt(offset + LENGTH_OFFSET, order));
    }

    static Segment decodeSegment(
            final DirectBuffer buffer, final int offset, final ByteOrder order, final KnownIds known) {
        final byte[] bytes = new byte[buffer.getInt(offset + LENGTH_OFFSET, order)];
        buffer.getBytes(offset + SEGMENT_HEADER_LENGTH, bytes);
        return new Segment(
                idOf(FrameLayout.NODE_ID_OFFSET, FrameLayout.TARGET_NODE_ID_OFFSET, buffer, offset, order, known),
                buffer.getInt(offset + NUMBER_OFFSET, order),
                buffer.getInt(offset + FIRST_BYTE_OFFSET, order),
                buffer.getInt(offset + READY_OFFSET, order),
                buffer.getInt(offset + TOTAL_OFFSET, order),
                bytes);
    }

    private static TransferId idOf(
            final int sourceOffset,
            final int targetOffset,
            final DirectBuffer buffer,
            final int offset,
            final ByteOrder order,
            final KnownIds known) {
        return new TransferId(
                known.node(buffer.getInt(offset + sourceOffset, order)),
                known.node(buffer.getInt(offset + targetOffset, order)),
                buffer.getLong(offset + RING_SEQ_OFFSET, order),
                new DiskReceipt.Round(
                        known.node(buffer.getInt(offset + OPENER_OFFSET, order)),
                        buffer.getInt(offset + OPENING_MEMBER_OFFSET, order),
                        buffer.getLong(offset + ROUND_OFFSET, order)),
                buffer.getInt(offset + MEMBER_OFFSET, order));
    }
}
