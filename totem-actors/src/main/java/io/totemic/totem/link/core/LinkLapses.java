/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link.core;

import java.util.concurrent.TimeUnit;

/**
 * Remembers the short gaps in the answers on one link. None of them makes the link down, but many show a failing cable.
 * Only lost pings make a gap: a peer that pauses answers late, but answers all.
 */
final class LinkLapses {

    /** A link is unsteady if it was doubtful so often within {@link #DOUBTS_NS}. */
    static final int DOUBTS = 4;

    static final long DOUBTS_NS = TimeUnit.MINUTES.toNanos(10);

    /** It is also unsteady if it had so many gaps within {@link #GAP_PINGS} pings, which is 2 % of them. */
    static final int GAPS = 6;

    static final int GAP_PINGS = 300;

    /** It stays unsteady for this time, so that the operator gets one warning and not many. */
    static final long REPORTED_NS = TimeUnit.MINUTES.toNanos(5);

    private final long[] doubtsNs = new long[DOUBTS];
    private final long[] gapPings = new long[GAPS];
    private long doubts;
    private long gaps;
    private boolean wasUnsteady;
    private long unsteadyNs;

    /** This ping was answered, but the one before it was not. */
    void onGap(final long ping, final boolean wasDoubtful, final long nowNs) {
        gapPings[(int) (gaps++ % GAPS)] = ping;
        boolean isUnsteady = gaps >= GAPS && ping - gapPings[(int) (gaps % GAPS)] <= GAP_PINGS;
        if (wasDoubtful) {
            doubtsNs[(int) (doubts++ % DOUBTS)] = nowNs;
            isUnsteady |= doubts >= DOUBTS && nowNs - doubtsNs[(int) (doubts % DOUBTS)] <= DOUBTS_NS;
        }
        if (isUnsteady) {
            wasUnsteady = true;
            unsteadyNs = nowNs;
        }
    }

    boolean isUnsteady(final long nowNs) {
        return wasUnsteady && nowNs - unsteadyNs < REPORTED_NS;
    }
}
