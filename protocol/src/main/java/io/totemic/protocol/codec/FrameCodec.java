/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

import io.totemic.protocol.NodeSet;
import io.totemic.protocol.message.Beacon;
import io.totemic.protocol.message.CommitToken;
import io.totemic.protocol.message.DiskReceipt;
import io.totemic.protocol.message.Fetch;
import io.totemic.protocol.message.Forward;
import io.totemic.protocol.message.Join;
import io.totemic.protocol.message.MergeDetect;
import io.totemic.protocol.message.Nodelist;
import io.totemic.protocol.message.OlderJoin;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.Piece;
import io.totemic.protocol.message.Pulse;
import io.totemic.protocol.message.Receipt;
import io.totemic.protocol.message.RegularMessage;
import io.totemic.protocol.message.Segment;
import io.totemic.protocol.message.TokenHoldCancel;
import io.totemic.protocol.message.TotemMessage;
import io.totemic.protocol.message.Trial;
import java.nio.ByteOrder;
import java.util.Optional;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** Encodes and decodes all frame types. */
public final class FrameCodec {

    private FrameCodec() {}

    /**
     * Writes {@code message} at {@code offset}.
     *
     * @return bytes written
     * @throws IndexOutOfBoundsException if the buffer is too small and does not grow
     */
    public static int encode(final TotemMessage message, final MutableDirectBuffer buffer, final int offset) {
        return switch (message) {
            case RegularMessage regular -> RegularMessageCodec.encode(regular, buffer, offset);
            case OrfToken token -> OrfTokenCodec.encode(token, buffer, offset);
            case Forward forward -> ForwardCodec.encode(forward, buffer, offset);
            case Receipt receipt -> ReceiptCodec.encode(receipt, buffer, offset);
            case DiskReceipt receipt -> DiskReceiptCodec.encode(receipt, buffer, offset);
            case Piece piece -> PieceCodec.encode(piece, buffer, offset);
            case Join join -> JoinCodec.encode(join, buffer, offset);
            case CommitToken token -> CommitTokenCodec.encode(token, buffer, offset);
            case MergeDetect detect -> MergeDetectCodec.encode(detect, buffer, offset);
            case Nodelist nodelist -> NodelistCodec.encode(nodelist, buffer, offset);
            case Beacon beacon -> BeaconCodec.encode(beacon, buffer, offset);
            case Trial trial -> TrialCodec.encode(trial, buffer, offset);
            case Pulse pulse -> PulseCodec.encode(pulse, buffer, offset);
            case TokenHoldCancel cancel -> TokenHoldCancelCodec.encode(cancel, buffer, offset);
            case Fetch fetch -> TransferCodec.encode(fetch, buffer, offset);
            case Segment segment -> TransferCodec.encode(segment, buffer, offset);
        };
    }

    /** Decodes a frame that {@link FrameSanity#check} has accepted. */
    public static TotemMessage decode(final DirectBuffer buffer, final int offset, final int length) {
        return decode(buffer, offset, length, new KnownIds(NodeSet.EMPTY));
    }

    /** The same, with ids taken from {@code known}; avoids allocations when many frames are decoded. */
    public static TotemMessage decode(
            final DirectBuffer buffer, final int offset, final int length, final KnownIds known) {
        final ByteOrder order = FrameLayout.orderOf(buffer, offset);
        return switch (buffer.getByte(offset + FrameLayout.TYPE_OFFSET)) {
            case FrameLayout.TYPE_ORF_TOKEN -> OrfTokenCodec.decode(buffer, offset, length, order, known);
            case FrameLayout.TYPE_MCAST -> RegularMessageCodec.decode(buffer, offset, length, order, known);
            case FrameLayout.TYPE_MERGE_DETECT -> MergeDetectCodec.decode(buffer, offset, length, order);
            case FrameLayout.TYPE_JOIN -> JoinCodec.decode(buffer, offset, length, order);
            case FrameLayout.TYPE_COMMIT_TOKEN -> CommitTokenCodec.decode(buffer, offset, length, order);
            case FrameLayout.TYPE_TOKEN_HOLD_CANCEL -> TokenHoldCancelCodec.decode(buffer, offset, order);
            case FrameLayout.TYPE_NODELIST -> NodelistCodec.decode(buffer, offset, length, order);
            case FrameLayout.TYPE_PULSE -> PulseCodec.decode(buffer, offset, order);
            case FrameLayout.TYPE_BEACON -> BeaconCodec.decode(buffer, offset, order);
            case FrameLayout.TYPE_FORWARD -> ForwardCodec.decode(buffer, offset, length, order, known);
            case FrameLayout.TYPE_RECEIPT -> ReceiptCodec.decode(buffer, offset, order, known);
            case FrameLayout.TYPE_DISK_RECEIPT -> DiskReceiptCodec.decode(buffer, offset, length, order, known);
            case FrameLayout.TYPE_TRIAL -> TrialCodec.decode(buffer, offset, order);
            case FrameLayout.TYPE_PIECE -> PieceCodec.decode(buffer, offset, length, order, known);
            case FrameLayout.TYPE_FETCH -> TransferCodec.decodeFetch(buffer, offset, order, known);
            case FrameLayout.TYPE_SEGMENT -> TransferCodec.decodeSegment(buffer, offset, order, known);
            default -> throw new IllegalArgumentException("frame was not checked");
        };
    }

    /** Decodes a frame in which the check has found {@link FrameFault#OLDER_NODE}; empty unless it is a JOIN. */
    public static Optional<OlderJoin> decodeOlder(final DirectBuffer buffer, final int offset, final int length) {
        return buffer.getByte(offset + FrameLayout.TYPE_OFFSET) == FrameLayout.TYPE_JOIN
                ? Optional.of(JoinCodec.decodeOlder(buffer, offset, length, FrameLayout.orderOf(buffer, offset)))
                : Optional.empty();
    }
}
