/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.message;

/**
 * A mark on the token: frames to some member get lost again and again. All members then send shorter frames, and repeat
 * long ones in {@linkplain Piece pieces}.
 *
 * @param framePieces a new frame may be as long as so many pieces; 0 if there is no limit
 * @param hops for how many more hops the mark holds, unless a member renews it
 * @param repairs counts, modulo 256, the visits at which a member had received new pieces
 * @param missingPieces for each retransmit request of the token, the pieces that are asked for; not copied
 */
public record Congestion(int framePieces, int hops, int repairs, long[] missingPieces) {

    /** The paths are clear. */
    public static final Congestion NONE = new Congestion(0, 0, 0, new long[0]);

    /** The mildest limit. */
    public static final int FRAME_PIECES_MAX = 16;

    public boolean isPresent() {
        return framePieces > 0;
    }

    /** The longest payload of a new frame, in bytes. */
    public int payloadBytes() {
        return isPresent() ? framePieces * Piece.BYTES : Integer.MAX_VALUE;
    }

    /** The pieces that the retransmit request at {@code index} asks for. */
    public long missingPieces(final int index) {
        return index < missingPieces.length ? missingPieces[index] : Piece.ALL;
    }

    @Override
    public String toString() {
        return "congestion=" + framePieces + "/" + hops + "/" + repairs;
    }
}
