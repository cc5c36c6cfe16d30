/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

import static io.totemic.protocol.codec.FrameLayout.*;
import static io.totemic.protocol.codec.FrameLayout.TOKEN_PACKET_BYTES_OFFSET;
import static io.totemic.protocol.codec.FrameLayout.TOKEN_RESERVATION_OFFSET;
import static io.totemic.protocol.codec.FrameLayout.TOKEN_SEQUENCER_OFFSET;
import static io.totemic.protocol.codec.FrameLayout.TOKEN_TRAILER_LENGTH;
import static io.totemic.protocol.codec.FrameLayout.TOKEN_VETO_OFFSET;

import io.totemic.protocol.RingId;
import io.totemic.protocol.message.Congestion;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.Reservation;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Frame type 0: 57 bytes, 16 bytes for each retransmit request, and a trailer if there is a reservation, a veto or
 * congestion. The mark of congestion follows that trailer.
 */
final class OrfTokenCodec {

    private static final int[] NO_REQUESTS = {};

    private OrfTokenCodec() {}

    static int encode(final OrfToken token, final MutableDirectBuffer buffer, final int offset) {
        putHeader(buffer, offset, TYPE_ORF_TOKEN, 0, token.sender().value());
        buffer.putInt(offset + TOKEN_SEQ_OFFSET, token.seq(), ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(offset + TOKEN_TOKEN_SEQ_OFFSET, token.tokenSeq(), ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(offset + TOKEN_ARU_OFFSET, token.aru(), ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(offset + TOKEN_ARU_ADDRESS_OFFSET, token.aruAddress(), ByteOrder.LITTLE_ENDIAN);
        RingIdCodec.encode(token.ringId(), buffer, offset + TOKEN_RING_ID_OFFSET);
        buffer.putInt(offset + TOKEN_BACKLOG_OFFSET, token.backlogMessages(), ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(offset + TOKEN_FCC_OFFSET, token.fccMessages(), ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(offset + TOKEN_RETRANS_FLAG_OFFSET, token.isRetransmitting() ? 1 : 0, ByteOrder.LITTLE_ENDIAN);
        final int count = token.retransmitRequestCount();
        buffer.putInt(offset + TOKEN_RTR_COUNT_OFFSET, count, ByteOrder.LITTLE_ENDIAN);
        int at = offset + TOKEN_RTR_LIST_OFFSET;
        for (int i = 0; i < count; i++) {
            RingIdCodec.encode(token.ringId(), buffer, at);
            buffer.putInt(at + RING_ID_LENGTH, token.retransmitRequest(i), ByteOrder.LITTLE_ENDIAN);
            at += TOKEN_RTR_ENTRY_LENGTH;
        }
        final Congestion congestion = token.congestion();
        if (token.isReserved() || token.vetoHops() > 0 || congestion.isPresent()) {
            final Reservation reservation = token.reservation();
            buffer.putInt(at + TOKEN_SEQUENCER_OFFSET, reservation.sequencer(), ByteOrder.LITTLE_ENDIAN);
            buffer.putInt(at + TOKEN_RESERVATION_OFFSET, reservation.id(), ByteOrder.LITTLE_ENDIAN);
            buffer.putChar(at + TOKEN_PACKET_BYTES_OFFSET, (char) reservation.packetBytes(), ByteOrder.LITTLE_ENDIAN);
            buffer.putChar(at + TOKEN_VETO_OFFSET, (char) token.vetoHops(), ByteOrder.LITTLE_ENDIAN);
            at += TOKEN_TRAILER_LENGTH;
        }
        if (congestion.isPresent()) {
            buffer.putByte(at + TOKEN_FRAME_PIECES_OFFSET, (byte) congestion.framePieces());
            buffer.putByte(at + TOKEN_REPAIRS_OFFSET, (byte) congestion.repairs());
            buffer.putChar(at + TOKEN_CONGESTION_HOPS_OFFSET, (char) congestion.hops(), ByteOrder.LITTLE_ENDIAN);
            at += TOKEN_MISSING_PIECES_OFFSET;
            for (int i = 0; i < count; i++, at += Long.BYTES) {
                buffer.putLong(at, congestion.missingPieces(i), ByteOrder.LITTLE_ENDIAN);
            }
        }
        return at - offset;
    }

    static FrameFault check(final DirectBuffer buffer, final int offset, final int length, final ByteOrder order) {
        if (length < TOKEN_RTR_LIST_OFFSET) {
            return FrameFault.LENGTH;
        }
        final int count = buffer.getInt(offset + TOKEN_RTR_COUNT_OFFSET, order);
        if (count < 0 || count > OrfToken.RETRANSMIT_ENTRIES_MAX) {
            return FrameFault.RANGE;
        }
        final int end = TOKEN_RTR_LIST_OFFSET + count * TOKEN_RTR_ENTRY_LENGTH;
        final int mark = end + TOKEN_TRAILER_LENGTH;
        final boolean isCongested = length == mark + TOKEN_MISSING_PIECES_OFFSET + count * Long.BYTES
                && isCongestion(buffer, offset + mark, order);
        if (length != end
                && !((length == mark || isCongested) && isTrailer(buffer, offset + end, order, isCongested))) {
            return FrameFault.LENGTH;
        }
        return RingIdCodec.isSane(buffer, offset + TOKEN_RING_ID_OFFSET)
                        && buffer.getInt(offset + NODE_ID_OFFSET) != 0
                        && buffer.getInt(offset + TOKEN_FCC_OFFSET, order) >= 0
                        && buffer.getInt(offset + TOKEN_BACKLOG_OFFSET, order) >= 0
                ? null
                : FrameFault.RANGE;
    }

    private static boolean isCongestion(final DirectBuffer buffer, final int at, final ByteOrder order) {
        final int framePieces = buffer.getByte(at + TOKEN_FRAME_PIECES_OFFSET);
        return framePieces > 0
                && framePieces <= Congestion.FRAME_PIECES_MAX
                && buffer.getChar(at + TOKEN_CONGESTION_HOPS_OFFSET, order) <= PROCESSOR_COUNT_MAX;
    }

    private static boolean isTrailer(
            final DirectBuffer buffer, final int at, final ByteOrder order, final boolean isCongested) {
        final Reservation reservation = reservationAt(buffer, at, order);
        final int vetoHops = buffer.getChar(at + TOKEN_VETO_OFFSET, order);
        return vetoHops <= FrameLayout.PROCESSOR_COUNT_MAX
                && (reservation.sequencer() == 0
                        ? vetoHops > 0 || isCongested
                        : reservation.packetBytes() >= Reservation.PACKET_BYTES_MIN);
    }

    private static Reservation reservationAt(final DirectBuffer buffer, final int at, final ByteOrder order) {
        final int sequencer = buffer.getInt(at + TOKEN_SEQUENCER_OFFSET, order);
        return sequencer == 0
                ? Reservation.NONE
                : new Reservation(
                        sequencer,
                        buffer.getInt(at + TOKEN_RESERVATION_OFFSET, order),
                        buffer.getChar(at + TOKEN_PACKET_BYTES_OFFSET, order));
    }

    static OrfToken decode(
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final ByteOrder order,
            final KnownIds known) {
        final RingId ringId = RingIdCodec.decode(buffer, offset + TOKEN_RING_ID_OFFSET, order, known);
        final int count = buffer.getInt(offset + TOKEN_RTR_COUNT_OFFSET, order);
        int[] requests = count == 0 ? NO_REQUESTS : new int[count];
        final int trailer = offset + TOKEN_RTR_LIST_OFFSET + count * TOKEN_RTR_ENTRY_LENGTH;
        final int mark = trailer + TOKEN_TRAILER_LENGTH;
        final long[] pieces = mark < offset + length ? new long[count] : null;
        int kept = 0;
        for (int i = 0; i < count; i++) {
            final int at = offset + TOKEN_RTR_LIST_OFFSET + i * TOKEN_RTR_ENTRY_LENGTH;
            // No member of this ring can serve a request for another ring.
            if (RingIdCodec.isSane(buffer, at)
                    && RingIdCodec.decode(buffer, at, order).equals(ringId)) {
                if (pieces != null) {
                    pieces[kept] = buffer.getLong(mark + TOKEN_MISSING_PIECES_OFFSET + i * Long.BYTES, order);
                }
                requests[kept++] = buffer.getInt(at + RING_ID_LENGTH, order);
            }
        }
        requests = kept == count ? requests : Arrays.copyOf(requests, kept);
        final boolean hasTrailer = trailer < offset + length;
        return OrfToken.draft(known.node(buffer.getInt(offset + NODE_ID_OFFSET, order)), ringId)
                .seq(buffer.getInt(offset + TOKEN_SEQ_OFFSET, order))
                .tokenSeq(buffer.getInt(offset + TOKEN_TOKEN_SEQ_OFFSET, order))
                .aru(
                        buffer.getInt(offset + TOKEN_ARU_OFFSET, order),
                        buffer.getInt(offset + TOKEN_ARU_ADDRESS_OFFSET, order))
                .backlogMessages(buffer.getInt(offset + TOKEN_BACKLOG_OFFSET, order))
                .fccMessages(buffer.getInt(offset + TOKEN_FCC_OFFSET, order))
                .retransmitting(buffer.getInt(offset + TOKEN_RETRANS_FLAG_OFFSET, order) != 0)
                .retransmitRequests(requests)
                .reservation(hasTrailer ? reservationAt(buffer, trailer, order) : Reservation.NONE)
                .vetoHops(hasTrailer ? buffer.getChar(trailer + TOKEN_VETO_OFFSET, order) : 0)
                .congestion(
                        pieces == null
                                ? Congestion.NONE
                                : congestionAt(buffer, mark, order, Arrays.copyOf(pieces, kept)))
                .build();
    }

    private static Congestion congestionAt(
            final DirectBuffer buffer, final int at, final ByteOrder order, final long[] missingPieces) {
        return new Congestion(
                buffer.getByte(at + TOKEN_FRAME_PIECES_OFFSET),
                buffer.getChar(at + TOKEN_CONGESTION_HOPS_OFFSET, order),
                Byte.toUnsignedInt(buffer.getByte(at + TOKEN_REPAIRS_OFFSET)),
                missingPieces);
    }
}
