/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.message;

import java.util.Arrays;

/**
 * A part of a long data frame that fits into one packet of any network. A frame is lost if one of its packets is, but
 * the pieces of a frame add up at the receiver, from whichever node and attempt they come.
 *
 * @param part the fields of the frame, with this piece's part of the payload
 * @param index which piece this is, from 0
 * @param frameBytes the length of the whole payload
 */
public record Piece(RegularMessage part, int index, int frameBytes) implements TotemMessage {

    /** The payload of each piece but the last. No frame has more than 64 pieces, so a long can name any set of them. */
    public static final int BYTES = 1024;

    /** The set of all pieces, for a frame of which not even the length is known. */
    public static final long ALL = -1L;

    /** Cuts one piece out of a frame. */
    public static Piece of(final RegularMessage frame, final int index) {
        final int frameBytes = frame.payload().length;
        final int from = index * BYTES;
        return new Piece(
                frame.withPayload(Arrays.copyOfRange(frame.payload(), from, from + lengthOf(index, frameBytes))),
                index,
                frameBytes);
    }

    /** The pieces of a payload of this length, one bit for each. */
    public static long allOf(final int frameBytes) {
        return ALL >>> (Long.SIZE - Math.max(1, (frameBytes + BYTES - 1) / BYTES));
    }

    /** The length of a piece; not positive if the frame ends before it. */
    public static int lengthOf(final int index, final int frameBytes) {
        return Math.min(BYTES, frameBytes - index * BYTES);
    }
}
