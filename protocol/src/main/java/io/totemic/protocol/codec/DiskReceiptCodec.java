/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

import io.totemic.protocol.message.DiskReceipt;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Frame type 13. After the header: ring id, after i64, up to i64, acknowledged i64, and for each mark: node i32, member
 * i32, number i64, index i64.
 */
final class DiskReceiptCodec {

    private static final int RING_ID_OFFSET = FrameLayout.HEADER_LENGTH;
    private static final int AFTER_OFFSET = RING_ID_OFFSET + FrameLayout.RING_ID_LENGTH;
    private static final int UP_TO_OFFSET = AFTER_OFFSET + Long.BYTES;
    private static final int ACKNOWLEDGED_OFFSET = UP_TO_OFFSET + Long.BYTES;
    private static final int MARKS_OFFSET = ACKNOWLEDGED_OFFSET + Long.BYTES;

    // Within a mark.
    private static final int MEMBER_OFFSET = 4;
    private static final int NUMBER_OFFSET = 8;
    private static final int INDEX_OFFSET = 16;
    private static final int MARK_BYTES = 24;

    private DiskReceiptCodec() {}

    static int encode(final DiskReceipt receipt, final MutableDirectBuffer buffer, final int offset) {
        final ByteOrder order = ByteOrder.LITTLE_ENDIAN;
        FrameLayout.putHeader(
                buffer,
                offset,
                FrameLayout.TYPE_DISK_RECEIPT,
                0,
                receipt.sender().value());
        RingIdCodec.encode(receipt.ringId(), buffer, offset + RING_ID_OFFSET);
        buffer.putLong(offset + AFTER_OFFSET, receipt.after(), order);
        buffer.putLong(offset + UP_TO_OFFSET, receipt.upTo(), order);
        buffer.putLong(offset + ACKNOWLEDGED_OFFSET, receipt.acknowledged(), order);
        int at = offset + MARKS_OFFSET;
        for (final DiskReceipt.Mark mark : receipt.marks()) {
            buffer.putInt(at, mark.round().node().value(), order);
            buffer.putInt(at + MEMBER_OFFSET, mark.round().member(), order);
            buffer.putLong(at + NUMBER_OFFSET, mark.round().number(), order);
            buffer.putLong(at + INDEX_OFFSET, mark.index(), order);
            at += MARK_BYTES;
        }
        return at - offset;
    }

    static FrameFault check(final DirectBuffer buffer, final int offset, final int length) {
        final int marksBytes = length - MARKS_OFFSET;
        if (marksBytes < 0 || marksBytes % MARK_BYTES != 0 || marksBytes > DiskReceipt.MARKS_MAX * MARK_BYTES) {
            return FrameFault.LENGTH;
        }
        for (int at = MARKS_OFFSET; at < length; at += MARK_BYTES) {
            if (buffer.getInt(offset + at) == 0) {
                return FrameFault.RANGE;
            }
        }
        return RingIdCodec.isSane(buffer, offset + RING_ID_OFFSET)
                        && buffer.getInt(offset + FrameLayout.NODE_ID_OFFSET) != 0
                ? null
                : FrameFault.RANGE;
    }

    static DiskReceipt decode(
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final ByteOrder order,
            final KnownIds known) {
        final List<DiskReceipt.Mark> marks = new ArrayList<>((length - MARKS_OFFSET) / MARK_BYTES);
        for (int at = offset + MARKS_OFFSET; at < offset + length; at += MARK_BYTES) {
            final DiskReceipt.Round round = new DiskReceipt.Round(
                    known.node(buffer.getInt(at, order)),
                    buffer.getInt(at + MEMBER_OFFSET, order),
                    buffer.getLong(at + NUMBER_OFFSET, order));
            marks.add(new DiskReceipt.Mark(round, buffer.getLong(at + INDEX_OFFSET, order)));
        }
        return new DiskReceipt(
                known.node(buffer.getInt(offset + FrameLayout.NODE_ID_OFFSET, order)),
                RingIdCodec.decode(buffer, offset + RING_ID_OFFSET, order, known),
                buffer.getLong(offset + AFTER_OFFSET, order),
                buffer.getLong(offset + UP_TO_OFFSET, order),
                buffer.getLong(offset + ACKNOWLEDGED_OFFSET, order),
                marks);
    }
}
