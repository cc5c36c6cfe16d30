/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class LeaseGapsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final long S = 1_000_000_000L;

    private final LeaseGaps gaps = new LeaseGaps();

    @Test
    void shouldBearOneGapOfAnyLength() {
        gaps.onGap(0, TIMEOUT);

        assertThat(gaps.isHopeless(9 * S, TIMEOUT)).isFalse();
    }

    @Test
    void shouldGiveUpInTheSecondLongGap() {
        gaps.onGap(0, TIMEOUT);
        gaps.onLease(3 * S);
        gaps.onGap(7 * S, TIMEOUT);

        assertThat(gaps.isHopeless(7 * S, TIMEOUT)).isTrue();
    }

    @Test
    void shouldForgetAGapAfterATimeoutWithLeases() {
        gaps.onGap(0, TIMEOUT);
        gaps.onLease(3 * S);
        gaps.onGap(13 * S, TIMEOUT);

        assertThat(gaps.isHopeless(20 * S, TIMEOUT)).isFalse();
    }

    @Test
    void shouldNotCountAGapForWhichTheClusterIsToBlame() {
        gaps.onGap(0, TIMEOUT);
        gaps.clear();
        gaps.onGap(7 * S, TIMEOUT);

        assertThat(gaps.isHopeless(12 * S, TIMEOUT)).isFalse();
    }

    @Test
    void shouldCountOnePauseOnceAlthoughALeaseHasWaitedForItsEnd() {
        gaps.onGap(S, TIMEOUT);
        gaps.onLateLease(0, 8 * S, TIMEOUT);

        assertThat(gaps.isHopeless(8 * S, TIMEOUT)).isFalse();
    }

    @Test
    void shouldGiveUpWhenTheNextLeaseIsLateToo() {
        gaps.onGap(S, TIMEOUT);
        gaps.onLateLease(0, 3 * S, TIMEOUT);
        gaps.onLateLease(3 * S, 6 * S, TIMEOUT);

        assertThat(gaps.isHopeless(6 * S, TIMEOUT)).isTrue();
    }
}
