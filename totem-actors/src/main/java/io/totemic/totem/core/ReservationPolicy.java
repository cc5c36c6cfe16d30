/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.Dispatch;

/**
 * Decides when a node wants to be the sequencer, and when it wants the ring to have none. A sequencer is for a steady
 * flow of small calls on a sound network. The token does everything else better. Affects only timing.
 */
final class ReservationPolicy {

    /** A node becomes the sequencer after so many calls in a row. */
    static final int CALLS_IN_A_ROW = 3;

    /** A longer pause ends a row of calls, so that the sequencer moves to a node that still writes. */
    static final long PAUSE_NS = 250_000_000L;

    /** For how long a node vetoes reservations after it has needed the token. */
    static final long VETO_AFTER_NEED_NS = 20_000_000L;

    /** The same after a loss, which a resting token is slow to repair. */
    static final long VETO_AFTER_LOSS_NS = 250_000_000L;

    /** A node with a longer queue needs the token, which lets it send more at once and saves a copy. */
    static final int BULK_BYTES = 64 * 1024;

    private int calls;
    private long lastCallNs;
    private long vetoUntilNs = Long.MIN_VALUE;

    /** A message was put into the send queue. */
    void onSubmit(final Dispatch dispatch, final long nowNs) {
        if (!dispatch.isOrdinary() && dispatch.purpose() != Dispatch.Purpose.REPORT) {
            calls = nowNs - lastCallNs > PAUSE_NS ? 1 : Math.min(CALLS_IN_A_ROW, calls + 1);
            lastCallNs = nowNs;
        }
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
}
