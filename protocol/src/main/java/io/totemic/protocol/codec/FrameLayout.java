/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.Piece;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Offsets and constants of the Corosync 3.1 frame layouts: packed structures whose multi-byte fields are in the byte
 * order of the sender, which the magic number identifies. We write little-endian and read both.
 */
public final class FrameLayout {

    public static final int MAGIC = 0xC070;
    public static final int MAGIC_SWAPPED = 0x70C0;
    public static final int PROTOCOL_VERSION = 3;

    public static final int TYPE_ORF_TOKEN = 0;
    public static final int TYPE_MCAST = 1;
    public static final int TYPE_MERGE_DETECT = 2;
    public static final int TYPE_JOIN = 3;
    public static final int TYPE_COMMIT_TOKEN = 4;
    public static final int TYPE_TOKEN_HOLD_CANCEL = 5;
    public static final int TYPE_NODELIST = 6;
    public static final int TYPE_PULSE = 7;
    public static final int TYPE_BEACON = 8;
    public static final int TYPE_FORWARD = 9;
    public static final int TYPE_RECEIPT = 10;
    public static final int TYPE_TRIAL = 11;
    public static final int TYPE_PIECE = 12;
    public static final int TYPE_DISK_RECEIPT = 13;
    public static final int TYPE_FETCH = 14;
    public static final int TYPE_SEGMENT = 15;

    /** Length of a segment without its bytes. */
    public static final int SEGMENT_HEADER_LENGTH = TransferCodec.SEGMENT_HEADER_LENGTH;

    /** Length of a trial without notes and padding. */
    public static final int TRIAL_HEADER_LENGTH = 32;

    /** Maximum number of nodes of a ring. */
    public static final int PROCESSOR_COUNT_MAX = 384;

    public static final int MAGIC_OFFSET = 0;
    public static final int VERSION_OFFSET = 2;
    public static final int TYPE_OFFSET = 3;
    public static final int ENCAPSULATED_OFFSET = 4;
    public static final int NODE_ID_OFFSET = 5;
    public static final int TARGET_NODE_ID_OFFSET = 9;

    /** In JOINs and commit tokens: the low half of the {@link LevelBits}. Corosync never reads this field. */
    public static final int LEVEL_OFFSET = TARGET_NODE_ID_OFFSET;

    public static final int HEADER_LENGTH = 13;

    public static final int ENCAPSULATED = 1;
    public static final int NOT_ENCAPSULATED = 2;

    public static final int RING_ID_LENGTH = 12;

    public static final int MCAST_SYSTEM_FROM_OFFSET = 13;
    public static final int MCAST_SEQ_OFFSET = 17;
    public static final int MCAST_THIS_SEQNO_OFFSET = 21;
    public static final int MCAST_RING_ID_OFFSET = 25;
    public static final int MCAST_NODE_ID_OFFSET = 37;
    public static final int MCAST_GUARANTEE_OFFSET = 41;
    public static final int MCAST_HEADER_LENGTH = 45;

    public static final int PIECE_TRAILER_LENGTH = 3;
    public static final int PIECE_MAX_LENGTH = MCAST_HEADER_LENGTH + Piece.BYTES + PIECE_TRAILER_LENGTH;

    public static final int TOKEN_SEQ_OFFSET = 13;
    public static final int TOKEN_TOKEN_SEQ_OFFSET = 17;
    public static final int TOKEN_ARU_OFFSET = 21;
    public static final int TOKEN_ARU_ADDRESS_OFFSET = 25;
    public static final int TOKEN_RING_ID_OFFSET = 29;
    public static final int TOKEN_BACKLOG_OFFSET = 41;
    public static final int TOKEN_FCC_OFFSET = 45;
    public static final int TOKEN_RETRANS_FLAG_OFFSET = 49;
    public static final int TOKEN_RTR_COUNT_OFFSET = 53;
    public static final int TOKEN_RTR_LIST_OFFSET = 57;
    public static final int TOKEN_RTR_ENTRY_LENGTH = 16;

    /** Offsets in the optional trailer of a token, relative to the end of its retransmit list. */
    public static final int TOKEN_SEQUENCER_OFFSET = 0;

    public static final int TOKEN_RESERVATION_OFFSET = 4;
    public static final int TOKEN_PACKET_BYTES_OFFSET = 8;
    public static final int TOKEN_VETO_OFFSET = 10;
    public static final int TOKEN_TRAILER_LENGTH = 12;

    /** Offsets in the optional mark of congestion, which follows the trailer and ends with a u64 for each request. */
    public static final int TOKEN_FRAME_PIECES_OFFSET = 0;

    public static final int TOKEN_REPAIRS_OFFSET = 1;
    public static final int TOKEN_CONGESTION_HOPS_OFFSET = 2;
    public static final int TOKEN_MISSING_PIECES_OFFSET = 4;

    public static final int JOIN_SYSTEM_FROM_OFFSET = 13;
    public static final int JOIN_PROC_COUNT_OFFSET = 17;
    public static final int JOIN_FAILED_COUNT_OFFSET = 21;
    public static final int JOIN_RING_SEQ_OFFSET = 25;
    public static final int JOIN_LISTS_OFFSET = 33;

    public static final int COMMIT_TOKEN_SEQ_OFFSET = 13;
    public static final int COMMIT_RING_ID_OFFSET = 17;
    public static final int COMMIT_RETRANS_FLAG_OFFSET = 29;
    public static final int COMMIT_MEMBER_INDEX_OFFSET = 33;
    public static final int COMMIT_COUNT_OFFSET = 37;
    public static final int COMMIT_LISTS_OFFSET = 41;
    public static final int COMMIT_ENTRY_LENGTH = 24;
    public static final int COMMIT_ENTRY_ARU_OFFSET = 12;
    public static final int COMMIT_ENTRY_HIGH_DELIVERED_OFFSET = 16;
    public static final int COMMIT_ENTRY_RECEIVED_FLAG_OFFSET = 20;

    public static final int MERGE_DETECT_SYSTEM_FROM_OFFSET = 13;
    public static final int MERGE_DETECT_RING_ID_OFFSET = 17;
    public static final int MERGE_DETECT_LENGTH = 29;

    /** Offsets in the optional trailer of a merge detect frame, relative to the end of that frame. */
    public static final int HEARING_MEMBERS_COUNT_OFFSET = 0;

    public static final int HEARING_HEARD_COUNT_OFFSET = 4;
    public static final int HEARING_WANTED_OFFSET = 8;
    public static final int HEARING_ASKING_OFFSET = 20;
    public static final int HEARING_LISTS_OFFSET = 21;

    public static final int TOKEN_HOLD_CANCEL_RING_ID_OFFSET = 13;
    public static final int TOKEN_HOLD_CANCEL_LENGTH = 25;

    private FrameLayout() {}

    /** Maximum length of the frames that carry no messages, if no list has more than {@code nodes} entries. */
    public static int longestWithoutData(final int nodes) {
        final int token = TOKEN_RTR_LIST_OFFSET
                + OrfToken.RETRANSMIT_ENTRIES_MAX * (TOKEN_RTR_ENTRY_LENGTH + Long.BYTES)
                + TOKEN_TRAILER_LENGTH
                + TOKEN_MISSING_PIECES_OFFSET;
        final int commitToken = COMMIT_LISTS_OFFSET + nodes * (Integer.BYTES + COMMIT_ENTRY_LENGTH);
        final int join = JOIN_LISTS_OFFSET + 2 * nodes * Integer.BYTES;
        final int mergeDetect = MERGE_DETECT_LENGTH + HEARING_LISTS_OFFSET + 2 * nodes * Integer.BYTES;
        return Math.max(token, Appendix.MAX_BYTES + Math.max(commitToken, Math.max(join, mergeDetect)));
    }

    /** The byte order of the frame at {@code offset}; null if its magic number is invalid. */
    static ByteOrder orderOf(final DirectBuffer buffer, final int offset) {
        final int magic = buffer.getShort(offset + MAGIC_OFFSET, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
        if (magic == MAGIC) {
            return ByteOrder.LITTLE_ENDIAN;
        }
        return magic == MAGIC_SWAPPED ? ByteOrder.BIG_ENDIAN : null;
    }

    /** Writes the header of 13 bytes. */
    static void putHeader(
            final MutableDirectBuffer buffer,
            final int offset,
            final int type,
            final int encapsulated,
            final int nodeId) {
        buffer.putShort(offset + MAGIC_OFFSET, (short) MAGIC, ByteOrder.LITTLE_ENDIAN);
        buffer.putByte(offset + VERSION_OFFSET, (byte) PROTOCOL_VERSION);
        buffer.putByte(offset + TYPE_OFFSET, (byte) type);
        buffer.putByte(offset + ENCAPSULATED_OFFSET, (byte) encapsulated);
        buffer.putInt(offset + NODE_ID_OFFSET, nodeId, ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(offset + TARGET_NODE_ID_OFFSET, 0, ByteOrder.LITTLE_ENDIAN);
    }
}
