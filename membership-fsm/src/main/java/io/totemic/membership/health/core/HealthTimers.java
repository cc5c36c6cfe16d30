/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.health.core;

/**
 * The deadlines by which members are judged, in ns.
 *
 * @param deadlineNs how long a node that is known to run may hold up the ring
 * @param patienceNs the same for a node that answers in time on no stream or waits for its disk, and may only be paused
 * @param lastResortNs how long the ring may stand still before a node acts without a majority
 */
public record HealthTimers(long deadlineNs, long patienceNs, long lastResortNs, boolean hasSilence) {

    private static final long INTERVAL_MAX_NS = 200_000_000L;
    private static final long DISTANT_MIN_NS = 100_000_000L;

    /**
     * The deadlines of a ring with these timeouts. {@code silenceNs} is 0 if {@code totemic.silence} is not in force.
     */
    public static HealthTimers of(final long tokenNs, final long consensusNs, final long silenceNs) {
        final long deadlineNs = silenceNs > 0 ? silenceNs : tokenNs;
        final long patienceNs = silenceNs > 0 ? silenceNs : tokenNs + consensusNs;
        return new HealthTimers(deadlineNs, patienceNs, tokenNs + consensusNs + deadlineNs, silenceNs > 0);
    }

    /** The longest round trip that counts as timely. A ring that stands still for this long is examined. */
    long roundTripNs() {
        return deadlineNs / 3;
    }

    /** From this round trip on, jitter may take some paths of a node over the limit. */
    long almostLateNs() {
        return roundTripNs() / 5 * 4;
    }

    /** The time between two beacons. */
    long intervalNs() {
        return Math.min(deadlineNs / 9, INTERVAL_MAX_NS);
    }

    /** For how long a lost beacon is remembered. */
    long lossWindowNs() {
        return 18 * intervalNs();
    }

    /** A shorter round trip never makes a node count as distant. */
    long distantNs() {
        return Math.max(DISTANT_MIN_NS, deadlineNs / 40);
    }

    /** For how long an answer or a report counts as recent. */
    long recentNs() {
        return deadlineNs / 2;
    }
}
