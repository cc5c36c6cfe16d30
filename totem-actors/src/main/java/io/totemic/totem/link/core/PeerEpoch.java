/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link.core;

import io.totemic.protocol.codec.FrameStreams;
import io.totemic.protocol.message.Handshake;
import io.totemic.protocol.message.Nonce;

/** State of one peer: its accepted epoch, the challenge that it has not answered yet, and how often it was answered. */
final class PeerEpoch {

    private static final long NEVER = Long.MIN_VALUE;

    private final ReplayWindow[] windows = new ReplayWindow[FrameStreams.LAST + 1];
    private boolean isAccepted;
    private long epoch;
    private Nonce outstanding;
    private long outstandingSinceNs = NEVER;
    private long challengedNs = NEVER;
    private long answersSinceNs = NEVER;
    private int answers;
    private long refusedInARow;
    private long remindedNs = NEVER;

    PeerEpoch() {
        for (int stream = FrameStreams.DATA; stream <= FrameStreams.LAST; stream++) {
            windows[stream] = new ReplayWindow(
                    stream == FrameStreams.DATA ? ReplayWindow.DATA_WIDTH_FRAMES : ReplayWindow.OTHER_WIDTH_FRAMES);
        }
    }

    boolean isOf(final long frameEpoch) {
        return isAccepted && epoch == frameEpoch;
    }

    boolean take(final long counter) {
        final boolean isNew = windows[FrameStreams.streamOf(counter)].take(FrameStreams.numberOf(counter));
        refusedInARow = isNew ? 0 : refusedInARow + 1;
        return isNew;
    }

    /** Whether so many frames in a row were refused, and the peer was not reminded within the interval. */
    boolean takeReminder(final int refusals, final long intervalNs, final long nowNs) {
        final boolean isDue = refusedInARow >= refusals && isOver(remindedNs, intervalNs, nowNs);
        remindedNs = isDue ? nowNs : remindedNs;
        return isDue;
    }

    /** The counter after the greatest one that was accepted on this stream. */
    long reachedOn(final int stream) {
        return FrameStreams.counter(stream, windows[stream].next());
    }

    /**
     * Accepts an epoch and closes the previous one. Frames sent before the answer may have been recorded, so they are
     * not accepted.
     */
    void accept(final long newEpoch, final Handshake.Answer answer) {
        isAccepted = true;
        epoch = newEpoch;
        windows[FrameStreams.DATA].beginAt(answer.nextData());
        windows[FrameStreams.TOKEN].beginAt(answer.nextToken());
        windows[FrameStreams.CONTROL].beginAt(answer.nextControl());
    }

    /**
     * No epoch is accepted. An answer that is on its way no longer proves anything, because it may have been recorded.
     */
    void close() {
        isAccepted = false;
        outstanding = null;
        challengedNs = NEVER;
    }

    boolean isChallengeDue(final long intervalNs, final long nowNs) {
        return isOver(challengedNs, intervalNs, nowNs);
    }

    /** The nonce for a challenge: the one that is not answered yet while it is valid, else {@code fresh}. */
    Nonce challenge(final Nonce fresh, final long lifetimeNs, final long nowNs) {
        challengedNs = nowNs;
        if (outstanding == null || isOver(outstandingSinceNs, lifetimeNs, nowNs)) {
            outstanding = fresh;
            outstandingSinceNs = nowNs;
        }
        return outstanding;
    }

    /** Whether this is the nonce of the last challenge and still valid; it can be used once. */
    boolean redeem(final Nonce nonce, final long lifetimeNs, final long nowNs) {
        if (!nonce.equals(outstanding) || isOver(outstandingSinceNs, lifetimeNs, nowNs)) {
            return false;
        }
        outstanding = null;
        challengedNs = NEVER;
        return true;
    }

    /** Whether one more answer may be given, of at most {@code limit} in each interval. */
    boolean mayAnswer(final int limit, final long intervalNs, final long nowNs) {
        if (isOver(answersSinceNs, intervalNs, nowNs)) {
            answersSinceNs = nowNs;
            answers = 0;
        }
        answers++;
        return answers <= limit;
    }

    private static boolean isOver(final long sinceNs, final long lengthNs, final long nowNs) {
        return sinceNs == NEVER || nowNs - sinceNs >= lengthNs;
    }
}
