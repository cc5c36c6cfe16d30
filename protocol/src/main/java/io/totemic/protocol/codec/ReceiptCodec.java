/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

import io.totemic.protocol.message.Receipt;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** Frame type 10. After the header: ring id, aru i32, and confirmed seq i32. */
final class ReceiptCodec {

    private static final int RING_ID_OFFSET = FrameLayout.HEADER_LENGTH;
    private static final int ARU_OFFSET = RING_ID_OFFSET + FrameLayout.RING_ID_LENGTH;
    private static final int CONFIRMED_OFFSET = ARU_OFFSET + Integer.BYTES;
    private static final int LENGTH = CONFIRMED_OFFSET + Integer.BYTES;

    private ReceiptCodec() {}

    static int encode(final Receipt receipt, final MutableDirectBuffer buffer, final int offset) {
        FrameLayout.putHeader(
                buffer, offset, FrameLayout.TYPE_RECEIPT, 0, receipt.sender().value());
        RingIdCodec.encode(receipt.ringId(), buffer, offset + RING_ID_OFFSET);
        buffer.putInt(offset + ARU_OFFSET, receipt.aru(), ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(offset + CONFIRMED_OFFSET, receipt.confirmedSeq(), ByteOrder.LITTLE_ENDIAN);
        return LENGTH;
    }

    static FrameFault check(final DirectBuffer buffer, final int offset, final int length) {
        if (length != LENGTH) {
            return FrameFault.LENGTH;
        }
        return RingIdCodec.isSane(buffer, offset + RING_ID_OFFSET)
                        && buffer.getInt(offset + FrameLayout.NODE_ID_OFFSET) != 0
                ? null
                : FrameFault.RANGE;
    }

    static Receipt decode(final DirectBuffer buffer, final int offset, final ByteOrder order, final KnownIds known) {
        return new Receipt(
                known.node(buffer.getInt(offset + FrameLayout.NODE_ID_OFFSET, order)),
                RingIdCodec.decode(buffer, offset + RING_ID_OFFSET, order, known),
                buffer.getInt(offset + ARU_OFFSET, order),
                buffer.getInt(offset + CONFIRMED_OFFSET, order));
    }
}
