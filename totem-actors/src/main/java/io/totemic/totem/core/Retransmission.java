/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.RareBranch;
import io.totemic.protocol.message.Congestion;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.Piece;
import io.totemic.protocol.message.RegularMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * What this node sends again in one visit of the token. On clear paths that is whole frames. Under congestion it is
 * only the pieces that are asked for, and no more bytes than the new frames of a visit could have.
 *
 * @param frames frames that are sent whole
 * @param pieces pieces of longer frames
 * @param countedFrames what all of these count as in flow control
 */
record Retransmission(List<RegularMessage> frames, List<Piece> pieces, int countedFrames) {

    static final Retransmission NONE = new Retransmission(List.of(), List.of(), 0);

    /** Serves the requests of the token from {@code stored}, and adds what is left of them to {@code unserved}. */
    static Retransmission serve(
            final OrfToken token, final RingFrames stored, final TotemSettings settings, final RequestList unserved) {
        if (token.retransmitRequestCount() == 0) {
            return NONE;
        }
        final int window = settings.flow().windowSizeMessages();
        final int budgetFrames = Math.min(
                settings.flow().maxMessages(), Math.max(1, window - FlowControl.sentInRotation(token, window)));
        final Congestion congestion = token.congestion();
        final int perFrame = Math.max(1, congestion.framePieces());
        final VisitBytes bytes = new VisitBytes(settings, 0);
        final List<RegularMessage> frames = new ArrayList<>();
        final List<Piece> pieces = new ArrayList<>();
        int left = budgetFrames * perFrame;
        for (int i = 0; i < token.retransmitRequestCount(); i++) {
            final int seq = token.retransmitRequest(i);
            final RegularMessage frame = left > 0 && bytes.hasCapacity() ? stored.queue.get(seq) : null;
            long wanted = congestion.missingPieces(i);
            if (frame == null || !stored.vain.mayAnswer(seq)) {
                unserved.addLast(seq, wanted);
            } else if (!congestion.isPresent() || frame.payload().length <= Piece.BYTES) {
                frames.add(frame);
                bytes.add(frame);
                left--;
            } else {
                wanted &= Piece.allOf(frame.payload().length);
                for (; wanted != 0 && left > 0 && bytes.hasCapacity(); wanted &= wanted - 1, left--) {
                    final Piece piece = Piece.of(frame, Long.numberOfTrailingZeros(wanted));
                    pieces.add(piece);
                    bytes.add(piece.part());
                }
                if (wanted != 0) {
                    RareBranch.REPAIR_TAKES_SEVERAL_VISITS.reach();
                    stored.vain.onUnfinished(seq);
                    unserved.addLast(seq, wanted);
                }
            }
        }
        return new Retransmission(frames, pieces, (frames.size() + pieces.size() + perFrame - 1) / perFrame);
    }
}
