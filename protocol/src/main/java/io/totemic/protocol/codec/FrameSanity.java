/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * Validates a frame before it is decoded. If {@link #check} returns null, decoding does not read outside the frame,
 * allocates no more than the length of the frame and does not throw.
 */
public final class FrameSanity {

    private FrameSanity() {}

    /**
     * Checks a frame. Never throws.
     *
     * @return the fault; null if there is none
     */
    public static FrameFault check(final DirectBuffer buffer, final int offset, final int length) {
        if (length < FrameLayout.HEADER_LENGTH) {
            return FrameFault.LENGTH;
        }
        final ByteOrder order = FrameLayout.orderOf(buffer, offset);
        if (order == null) {
            return FrameFault.MAGIC;
        }
        if (buffer.getByte(offset + FrameLayout.VERSION_OFFSET) != FrameLayout.PROTOCOL_VERSION) {
            return FrameFault.VERSION;
        }
        return switch (buffer.getByte(offset + FrameLayout.TYPE_OFFSET)) {
            case FrameLayout.TYPE_ORF_TOKEN -> OrfTokenCodec.check(buffer, offset, length, order);
            case FrameLayout.TYPE_MCAST -> RegularMessageCodec.check(buffer, offset, length);
            case FrameLayout.TYPE_MERGE_DETECT -> MergeDetectCodec.check(buffer, offset, length, order);
            case FrameLayout.TYPE_JOIN -> JoinCodec.check(buffer, offset, length, order);
            case FrameLayout.TYPE_COMMIT_TOKEN -> CommitTokenCodec.check(buffer, offset, length, order);
            case FrameLayout.TYPE_TOKEN_HOLD_CANCEL -> TokenHoldCancelCodec.check(buffer, offset, length);
            case FrameLayout.TYPE_NODELIST -> NodelistCodec.check(buffer, offset, length, order);
            case FrameLayout.TYPE_PULSE -> PulseCodec.check(buffer, offset, length, order);
            case FrameLayout.TYPE_BEACON -> BeaconCodec.check(buffer, offset, length, order);
            case FrameLayout.TYPE_FORWARD -> ForwardCodec.check(buffer, offset, length);
            case FrameLayout.TYPE_RECEIPT -> ReceiptCodec.check(buffer, offset, length);
            case FrameLayout.TYPE_DISK_RECEIPT -> DiskReceiptCodec.check(buffer, offset, length);
            case FrameLayout.TYPE_TRIAL -> TrialCodec.check(buffer, offset, length, order);
            case FrameLayout.TYPE_PIECE -> PieceCodec.check(buffer, offset, length, order);
            case FrameLayout.TYPE_FETCH -> TransferCodec.checkFetch(buffer, offset, length, order);
            case FrameLayout.TYPE_SEGMENT -> TransferCodec.checkSegment(buffer, offset, length, order);
            default -> FrameFault.TYPE;
        };
    }

    /**
     * Whether a validated frame may come from {@code transmitter}: either the frame names that node as its sender, or
     * it is a data frame or a piece of one, which any member may retransmit.
     */
    public static boolean maySend(final int transmitter, final DirectBuffer buffer, final int offset) {
        final int senderOffset = switch (buffer.getByte(offset + FrameLayout.TYPE_OFFSET)) {
            case FrameLayout.TYPE_MCAST, FrameLayout.TYPE_PIECE -> -1;
            case FrameLayout.TYPE_JOIN -> FrameLayout.JOIN_SYSTEM_FROM_OFFSET;
            case FrameLayout.TYPE_MERGE_DETECT -> FrameLayout.MERGE_DETECT_SYSTEM_FROM_OFFSET;
            default -> FrameLayout.NODE_ID_OFFSET;
        };
        return senderOffset < 0
                || buffer.getInt(offset + senderOffset, FrameLayout.orderOf(buffer, offset)) == transmitter;
    }
}
