/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.totem.link.LinkStatus;
import org.junit.jupiter.api.Test;

final class LatencyMeterTest {
    private static final long MS = 1_000_000;

    private final LatencyMeter meter = new LatencyMeter();
    private long nowNs = -5_000 * MS;

    private void ping(final int times, final long roundTripMs) {
        for (int i = 0; i < times; i++) {
            nowNs += (1_000 + roundTripMs) * MS;
            meter.onRoundTrip(roundTripMs * MS, nowNs, 2048);
        }
    }

    /** A peer that owes an answer is pinged ten times a second, and answers all pings when it wakes up. */
    private void pause(final long ms) {
        nowNs += (1_000 + ms) * MS;
        for (long waitedMs = ms; waitedMs > 0; waitedMs -= 100) {
            meter.onRoundTrip(waitedMs * MS, nowNs, 2048);
        }
    }

    @Test
    void shouldForgetASlowStart() {
        pause(1_500);
        ping(1, 200);
        ping(1, 1);

        assertThat(meter.figures()).isEqualTo(new LinkStatus.Latency(MS, MS, MS, 1));
    }

    @Test
    void shouldNotCountPausesOfANode() {
        ping(5, 1);
        pause(2_000);
        pause(900);
        ping(5, 1);

        assertThat(meter.figures()).isEqualTo(new LinkStatus.Latency(MS, MS, MS, 10));
    }

    @Test
    void shouldFollowALinkThatBecomesSlow() {
        ping(10, 1);
        ping(12, 41);

        assertThat(meter.figures().meanNs()).isBetween(20 * MS, 22 * MS);
        assertThat(meter.figures().maxNs()).isEqualTo(41 * MS);
    }

    @Test
    void shouldMeasureALinkOnWhichPingsAlwaysOverlap() {
        for (int i = 0; i < 100; i++) {
            nowNs += 100 * MS;
            meter.onRoundTrip(250 * MS, nowNs, 2048);
        }

        assertThat(meter.figures().meanNs()).isEqualTo(250 * MS);
        assertThat(meter.figures().samples()).isGreaterThan(30);
    }
}
