/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.message.Congestion;

/**
 * How long the frames to this node should be. The limit is halved whenever a frame has to be requested a second time,
 * and doubled after a while without that. At the lowest limit a frame is one packet, as it always is in Corosync.
 *
 * <p>The limit outlasts a ring, because the recovery of the next ring crosses the same paths. Affects only timing.
 * Source: {@code docs/decisions/0126-frames-follow-the-path.md}.
 */
final class FrameLimit {

    /** The limit is doubled after so many frames without a second request. */
    static final int CLEAR_FRAMES = 256;

    /** On a ring that carries little, it is doubled after this time. */
    static final long CLEAR_NS = 2_000_000_000L;

    /** A network that loses a packet now and then does not bring the limit down to this. */
    private static final int CONGESTED_PIECES = 4;

    private static final long WARNING_INTERVAL_NS = 60_000_000_000L;

    private int framePieces;
    private long clearFrames;
    private long clearSinceNs;
    private boolean hasReceived;
    private boolean hasWarned;
    private long quietUntilNs = Long.MIN_VALUE;

    /** A frame that was missing or new has arrived. */
    void onFrame() {
        clearFrames++;
        hasReceived = true;
    }

    /** A missing piece has arrived. */
    void onPiece() {
        hasReceived = true;
    }

    /**
     * This node requests a frame that it has requested before. If nothing has arrived since the last time, the path
     * is cut, and shorter frames would only slow the other members.
     */
    void onRepeatedRequest(final long nowNs) {
        if (framePieces == 0) {
            framePieces = Congestion.FRAME_PIECES_MAX;
        } else if (hasReceived) {
            framePieces = Math.max(1, framePieces / 2);
        }
        hasReceived = false;
        clearFrames = 0;
        clearSinceNs = nowNs;
    }

    /** The token has arrived. */
    void onToken(final long nowNs) {
        while (framePieces > 0 && (clearFrames >= CLEAR_FRAMES || nowNs - clearSinceNs >= CLEAR_NS)) {
            framePieces = framePieces == Congestion.FRAME_PIECES_MAX ? 0 : 2 * framePieces;
            clearFrames = 0;
            clearSinceNs = Math.min(nowNs, clearSinceNs + CLEAR_NS);
        }
    }

    /** The length of a frame in pieces; 0 if there is no limit. */
    int framePieces() {
        return framePieces;
    }

    /**
     * Whether to tell the operator of congestion now, which is at most once a minute.
     *
     * @param hasNewPieces whether pieces arrive. If none do, the path is cut rather than congested
     */
    boolean takeWarning(final boolean hasNewPieces, final long nowNs) {
        if (hasWarned || !hasNewPieces || framePieces == 0 || framePieces > CONGESTED_PIECES || nowNs < quietUntilNs) {
            return false;
        }
        hasWarned = true;
        quietUntilNs = nowNs + WARNING_INTERVAL_NS;
        return true;
    }

    /** Whether to tell the operator now that the congestion is over. */
    boolean takeAllClear() {
        final boolean isOver = hasWarned && framePieces == 0;
        hasWarned &= !isOver;
        return isOver;
    }
}
