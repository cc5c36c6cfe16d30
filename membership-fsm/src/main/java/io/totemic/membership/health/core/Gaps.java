/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.health.core;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The recent gaps in the beacons that travel in one direction. A run of lost beacons counts as two gaps at most, so an
 * outage counts little, and steady loss counts much.
 */
final class Gaps {

    static final int PER_RUN_MAX = 2;

    /** One outage of all three streams causes fewer. With a loss of 15 %, about so many are in the window. */
    static final int LOSSY = 7;

    private final Deque<Long> timesNs = new ArrayDeque<>();

    void onGap(final long nowNs) {
        if (timesNs.size() == LOSSY) {
            timesNs.removeFirst();
        }
        timesNs.addLast(nowNs);
    }

    /** At most {@link #LOSSY}. */
    int within(final long windowNs, final long nowNs) {
        return (int) timesNs.stream().filter(atNs -> nowNs - atNs < windowNs).count();
    }
}
