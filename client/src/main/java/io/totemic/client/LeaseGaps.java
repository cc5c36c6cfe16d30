/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import java.time.Duration;

/**
 * Notices a client that is too slow, or pauses too often, to keep its leases. Such a client would keep its locks from
 * all others without being able to use them. One gap is never enough, and a gap for which the cluster is to blame does
 * not count.
 */
final class LeaseGaps {

    private static final int GAPS_ENOUGH = 4;

    private int gaps;
    private long firstNs;
    private long lastNs;
    private long unleasedNs;
    private boolean isInGap;

    /** A lease has ended at this time, or has arrived too late. */
    void onGap(final long atNs, final Duration timeout) {
        if (gaps == 0 || (!isInGap && atNs - lastNs >= timeout.toNanos())) {
            clear();
            firstNs = atNs;
        }
        // Locks that are leased together lapse together.
        if (!isInGap) {
            isInGap = true;
            gaps++;
            lastNs = atNs;
        }
    }

    /** A lease has arrived in time. */
    void onLease(final long nowNs) {
        if (isInGap) {
            isInGap = false;
            unleasedNs += nowNs - lastNs;
            lastNs = nowNs;
        }
    }

    /**
     * A lease has arrived after its end. That is a gap of its own, unless the client asked for the lease before the
     * present gap began: then a single pause explains both.
     */
    void onLateLease(final long askedNs, final long nowNs, final Duration timeout) {
        if (!isInGap || askedNs - lastNs >= 0) {
            onLease(nowNs);
            onGap(nowNs, timeout);
        }
    }

    /** A node has said that it cannot give a lease now, or that it is overloaded. */
    void clear() {
        gaps = 0;
        unleasedNs = 0;
        isInGap = false;
    }

    /** Whether the client should give up what it holds. */
    boolean isHopeless(final long nowNs, final Duration timeout) {
        return isInGap
                && gaps >= 2
                && nowNs - firstNs >= timeout.toNanos() / 2
                && (gaps >= GAPS_ENOUGH || unleasedNs + nowNs - lastNs >= timeout.toNanos() / 4);
    }
}
