/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

/**
 * The time before a tick in which a write with a TTL is not sent, because the tick of another node could overtake it.
 * Its spare tick would then be one too many. The interval follows the round trips of recent writes, so a fast ring
 * hardly waits. Source: {@code docs/decisions/0096-ticks-at-a-fixed-pace.md}.
 */
public final class GuardInterval {
    private static final long MIN_NS = Pace.PERIOD_NS / 100;
    private static final long MAX_NS = Pace.PERIOD_NS / 4;

    /** One round trip for the write, and one by which this node may expect the tick later than its proposer does. */
    private static final int ROUND_TRIPS = 2;

    /** Each faster write takes a sixteenth off the peak. */
    private static final int DECAY = 16;

    /** Until writes have been measured, the ring is taken for a slow one. */
    private long peakNs = Pace.PERIOD_NS / 50;

    /** A write was answered so long after it had been sent. */
    public void onRoundTrip(final long ns) {
        peakNs = Math.max(peakNs - peakNs / DECAY, Math.min(ns, (MAX_NS - MIN_NS) / ROUND_TRIPS));
    }

    /** From 10 to 250 ms. */
    public long lengthNs() {
        return MIN_NS + ROUND_TRIPS * peakNs;
    }
}
