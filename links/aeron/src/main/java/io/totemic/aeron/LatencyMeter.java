/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.totemic.totem.link.LinkStatus;
import java.util.Arrays;

/**
 * The latency of a link, from round trips that also contain any time in which one of the two nodes started or stood
 * still. Such time is only ever added, so a sample is the shortest of the last three round trips. Pings that were under
 * way at the same time count as one, because a single pause delays them all. Called only by the loop.
 */
final class LatencyMeter {
    private static final int COMPARED = 3;

    private final long[] recentNs = new long[COMPARED];
    private long roundTrips;
    private long answeredNs;
    private long minNs;
    private long meanNs;
    private long maxNs;
    private int samples;

    LatencyMeter() {
        Arrays.fill(recentNs, Long.MAX_VALUE);
    }

    /** A ping was answered. The mean is taken over {@code precision} samples. */
    void onRoundTrip(final long roundTripNs, final long nowNs, final int precision) {
        final boolean isSeparate = roundTrips == 0 || nowNs - roundTripNs - answeredNs >= 0;
        if (isSeparate) {
            roundTrips++;
            answeredNs = nowNs;
        }
        final int slot = (int) (roundTrips % COMPARED);
        recentNs[slot] = isSeparate ? roundTripNs : Math.min(recentNs[slot], roundTripNs);
        if (roundTrips <= COMPARED) {
            // The first sample is provisional, or a slow start would stay in the mean.
            samples = 0;
            add(shortestNs(), precision);
        } else if (isSeparate) {
            add(shortestNs(), precision);
        }
    }

    private long shortestNs() {
        long shortestNs = Long.MAX_VALUE;
        for (final long each : recentNs) {
            shortestNs = Math.min(shortestNs, each);
        }
        return shortestNs;
    }

    private void add(final long sampleNs, final int precision) {
        minNs = samples == 0 ? sampleNs : Math.min(minNs, sampleNs);
        maxNs = samples == 0 ? sampleNs : Math.max(maxNs, sampleNs);
        samples = Math.min(samples, precision - 1) + 1;
        meanNs += (sampleNs - meanNs) / samples;
    }

    LinkStatus.Latency figures() {
        return new LinkStatus.Latency(minNs, meanNs, maxNs, samples);
    }
}
