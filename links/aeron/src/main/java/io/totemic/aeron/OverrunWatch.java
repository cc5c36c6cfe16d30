/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import java.util.concurrent.TimeUnit;

/**
 * Notices that a sender has left this node's receive window behind, as a sequencer does while this node is paused or
 * cut off. Aeron would drop all its data for a second, which is long enough to have this node excluded.
 */
final class OverrunWatch {

    static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Bounds the harm of forged datagrams. */
    static final long REJOIN_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private long nextNs;
    private long overruns;
    private boolean wasOverrun;

    OverrunWatch(final long nowNs) {
        nextNs = nowNs;
    }

    /** Whether to rejoin the data streams now, given how many datagrams have been beyond the window so far. */
    boolean mustRejoin(final long overrunsNow, final long nowNs) {
        if (nowNs - nextNs < 0) {
            return false;
        }
        // After a single burst, the window may still move far enough by itself.
        final boolean isOverrun = overrunsNow != overruns;
        final boolean isLasting = isOverrun && wasOverrun;
        overruns = overrunsNow;
        wasOverrun = isOverrun && !isLasting;
        nextNs = nowNs + (isLasting ? REJOIN_INTERVAL_NS : INTERVAL_NS);
        return isLasting;
    }
}
