/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

import io.totemic.protocol.message.Piece;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** Frame type 12: the header of a data frame, a part of its payload, the index u8, and the whole length u16. */
final class PieceCodec {

    private static final int TRAILER_LENGTH = FrameLayout.PIECE_TRAILER_LENGTH;

    private PieceCodec() {}

    static int encode(final Piece piece, final MutableDirectBuffer buffer, final int offset) {
        final int trailer = offset + RegularMessageCodec.encode(piece.part(), buffer, offset);
        buffer.putByte(offset + FrameLayout.TYPE_OFFSET, (byte) FrameLayout.TYPE_PIECE);
        buffer.putByte(trailer, (byte) piece.index());
        buffer.putChar(trailer + Byte.BYTES, (char) piece.frameBytes(), ByteOrder.LITTLE_ENDIAN);
        return trailer + TRAILER_LENGTH - offset;
    }

    static FrameFault check(final DirectBuffer buffer, final int offset, final int length, final ByteOrder order) {
        final int partBytes = length - FrameLayout.MCAST_HEADER_LENGTH - TRAILER_LENGTH;
        if (partBytes <= 0) {
            return FrameFault.LENGTH;
        }
        final int trailer = offset + length - TRAILER_LENGTH;
        final int index = Byte.toUnsignedInt(buffer.getByte(trailer));
        return partBytes == Piece.lengthOf(index, buffer.getChar(trailer + Byte.BYTES, order))
                ? RegularMessageCodec.check(buffer, offset, length)
                : FrameFault.LENGTH;
    }

    static Piece decode(
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final ByteOrder order,
            final KnownIds known) {
        final int trailer = offset + length - TRAILER_LENGTH;
        return new Piece(
                RegularMessageCodec.decode(buffer, offset, length - TRAILER_LENGTH, order, known),
                Byte.toUnsignedInt(buffer.getByte(trailer)),
                buffer.getChar(trailer + Byte.BYTES, order));
    }
}
