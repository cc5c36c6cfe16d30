/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.SteadyClock;
import io.totemic.replicated.Place;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class GrantTimesTest {

    private static final Place HELD = new Place(1, 11);

    private long nowMs;
    private long stepMs;
    private final GrantTimes times = new GrantTimes(new SteadyClock(() -> nowMs + stepMs, () -> nowMs * 1_000_000));

    @Test
    void shouldKnowOnlyPlacesThatWereAppliedHere() {
        apply(10, 5_000);
        apply(11, 5_900);
        apply(20, 9_000);

        assertThat(times.of(HELD)).contains(5_000L);
        assertThat(times.of(new Place(1, 20))).contains(9_000L);
        assertThat(times.of(new Place(1, 9))).isEmpty();
        assertThat(times.of(new Place(1, 15))).as("it came with a state").isEmpty();
    }

    @Test
    void shouldKeepTheTimeOfALockThatIsHeldForLongAndForgetTheRest() {
        for (int index = 1; index < 5000; index++) {
            apply(index, index * 1000L);
        }

        assertThat(times.of(HELD)).contains(11_000L);
        assertThat(times.of(new Place(1, 12))).isEmpty();
    }

    private void apply(final int index, final long atMs) {
        nowMs = atMs;
        times.onApplied(new Place(1, index), () -> Stream.of(HELD));
    }

    @Test
    void shouldKeepTheAgeOfALockWhenTheClockIsSet() {
        apply(11, 5_000);
        stepMs = 7_200_000;

        assertThat(times.of(HELD)).contains(7_205_000L);
    }
}
