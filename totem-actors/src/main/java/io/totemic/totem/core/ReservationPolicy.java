/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.Dispatch;

/**
 * Decides when a node wants to be the sequencer, and when it wants the ring to have none. A sequencer is for small
 * calls on a sound network, however rare they are. The token does everything else better. Affects only timing.
 */
final class ReservationPolicy {

    /** A node is a steady writer after so many calls in a row. */
    static final int CALLS_IN_A_ROW = 3;

    /** A longer pause ends a row of calls, and makes a ring quiet. */
    static final long PAUSE_NS = 250_000_000L;

    /** A sequencer that does not write gives way to those who have sent so many frames within that time. */
    static final int BUSY_FRAMES = 8;

    /** For how long a node vetoes reservations after it has needed the token. */
    static final long VETO_AFTER_NEED_NS = 20_000_000L;

    /** The same after a loss, which a resting token is slow to repair. */
    static final long VETO_AFTER_LOSS_NS = 250_000_000L;

    /** A node with a longer queue needs the token, which lets it send more at once and saves a copy. */
    static final int BULK_BYTES = 64 * 1024;

    private int calls;
    private long lastCallNs;
    private long vetoUntilNs = Long.MIN_VALUE;

    // The highest seq on the last token, since when it has been that, and the same at the start of a PAUSE_NS.
    private int seq;
    private long unchangedSinceNs = Long.MIN_VALUE;
    private int countedFromSeq;
    private long countedFromNs;

    /** A message was put into the send queue. */
    void onSubmit(final Dispatch dispatch, final long nowNs) {
        if (!dispatch.isOrdinary() && dispatch.purpose() != Dispatch.Purpose.REPORT) {
            calls = nowNs - lastCallNs > PAUSE_NS ? 1 : Math.min(CALLS_IN_A_ROW, calls + 1);
            lastCallNs = nowNs;
        }
    }

    /** Only the calls of this node are remembered on a new ring. */
    void onRing() {
        vetoUntilNs = Long.MIN_VALUE;
        unchangedSinceNs = Long.MIN_VALUE;
    }

    void onToken(final int highestSeq, final long nowNs) {
        if (unchangedSinceNs == Long.MIN_VALUE) {
            seq = highestSeq;
            unchangedSinceNs = nowNs;
            countedFromNs = nowNs - 2 * PAUSE_NS;
        }
        if (nowNs - countedFromNs > PAUSE_NS) {
            countedFromSeq = seq;
            countedFromNs = nowNs;
        }
        if (highestSeq != seq) {
            seq = highestSeq;
            unchangedSinceNs = nowNs;
        }
    }

    /** Frames from before a reservation say nothing about its writers. */
    void onReserved(final int highestSeq, final long nowNs) {
        countedFromSeq = highestSeq;
        countedFromNs = nowNs;
    }

    void onTokenNeeded(final long nowNs) {
        vetoUntilNs = Math.max(vetoUntilNs, nowNs + VETO_AFTER_NEED_NS);
    }

    void onLoss(final long nowNs) {
        vetoUntilNs = nowNs + VETO_AFTER_LOSS_NS;
    }

    boolean isVetoing(final long nowNs) {
        return nowNs < vetoUntilNs;
    }

    boolean isWriting(final long nowNs) {
        return calls == CALLS_IN_A_ROW && nowNs - lastCallNs <= PAUSE_NS;
    }

    boolean isRingBusy() {
        return seq - countedFromSeq >= BUSY_FRAMES;
    }

    /** Whether this node has ever made a call, and nobody has sent anything for a while. */
    boolean awaitsRareCall(final long nowNs) {
        return calls > 0 && nowNs - unchangedSinceNs >= PAUSE_NS;
    }
}
