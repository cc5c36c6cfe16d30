/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class SteadyClockTest {

    private long wallMs = 1_000_000;
    private long elapsedMs;
    private long pauseMs;
    private final SteadyClock clock =
            new SteadyClock(this::readAfterPause, () -> TimeUnit.MILLISECONDS.toNanos(elapsedMs));

    private long readAfterPause() {
        pass(pauseMs);
        return wallMs;
    }

    private void pass(final long ms) {
        wallMs += ms;
        elapsedMs += ms;
    }

    @Test
    void shouldKeepStepsApartFromThePassageOfTime() {
        pass(500);
        wallMs += 7_200_000;
        assertThat(clock.steadyMs()).isEqualTo(1_000_500);
        assertThat(clock.stepMs()).isEqualTo(7_200_000);

        wallMs -= 7_300_000;
        pass(500);
        assertThat(clock.steadyMs()).isEqualTo(1_001_000);
        assertThat(clock.stepMs()).isEqualTo(-100_000);
    }

    @Test
    void shouldTakeNeitherJitterNorAPauseForAStep() {
        wallMs += 3;
        assertThat(clock.stepMs()).isZero();
        pauseMs = 5_000;
        assertThat(clock.stepMs()).isZero();
    }
}
