/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.Deadlines;
import io.totemic.protocol.Effects;
import io.totemic.protocol.message.Piece;
import io.totemic.protocol.message.RegularMessage;
import java.util.List;

/**
 * Sends what this node repeats in a visit of the token. On a congested ring whose token is slow, that is spread over
 * the next milliseconds: a full port passes only the first packets of a burst, and the next burst is a rotation away.
 *
 * <p>Affects only timing. Source: {@code docs/decisions/0164-a-slow-ring-paces-its-repairs.md}.
 */
final class RepairPacer {

    /** From this length of a rotation on, the token no longer paces repairs well enough. */
    static final long SLOW_ROTATION_NS = 100_000_000L;

    static final long STEP_NS = 1_000_000L;

    /** The last step is then long past when the token returns. */
    static final int STEPS_MAX = 20;

    private long tokenNs = Deadlines.NONE;
    private List<RegularMessage> frames = List.of();
    private List<Piece> pieces = List.of();
    private int sent;
    private int perStep;
    private long dueNs = Deadlines.NONE;

    /** The token has arrived, and this node has served these requests. */
    void onToken(
            final Retransmission served,
            final boolean isCongested,
            final long nowNs,
            final Effects<TrackerEffect> out) {
        final boolean isSlow = tokenNs != Deadlines.NONE && nowNs - tokenNs >= SLOW_ROTATION_NS;
        tokenNs = nowNs;
        final int count = served.frames().size() + served.pieces().size();
        if (count == 0) {
            return;
        }
        if (isCongested && isSlow) {
            // What is left of an earlier visit is given up, and will be requested again.
            frames = served.frames();
            pieces = served.pieces();
            sent = 0;
            perStep = (count + STEPS_MAX - 1) / STEPS_MAX;
            dueNs = nowNs + STEP_NS;
        } else {
            send(served.frames(), served.pieces(), out);
        }
    }

    /** Takes one step if it is due. A late call does not catch up, because that would make a burst. */
    void onTime(final long nowNs, final Effects<TrackerEffect> out) {
        if (nowNs < dueNs) {
            return;
        }
        send(step(frames, sent), step(pieces, sent - frames.size()), out);
        sent += perStep;
        if (sent < frames.size() + pieces.size()) {
            dueNs = nowNs + STEP_NS;
        } else {
            cancel();
        }
    }

    /** Gives up what has not been sent. */
    void cancel() {
        frames = List.of();
        pieces = List.of();
        dueNs = Deadlines.NONE;
    }

    /** When to call {@link #onTime}; {@code Deadlines.NONE} if nothing waits. */
    long dueNs() {
        return dueNs;
    }

    /** The elements of a step that begins at this index, which may lie outside the list. */
    private <T> List<T> step(final List<T> all, final int from) {
        final int end = Math.min(all.size(), from + perStep);
        final int begin = Math.max(0, from);
        return begin < end ? all.subList(begin, end) : List.of();
    }

    private static void send(
            final List<RegularMessage> frames, final List<Piece> pieces, final Effects<TrackerEffect> out) {
        if (!frames.isEmpty()) {
            out.add(new TrackerEffect.Retransmit(frames));
        }
        if (!pieces.isEmpty()) {
            out.add(new TrackerEffect.RetransmitPieces(pieces));
        }
    }
}
