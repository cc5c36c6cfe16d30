/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SeedClockTest {
    private final SeedClock clock = new SeedClock();

    @Test
    void shouldCountOnlyTheProcessorTimeOfASeedThatCanRun() {
        clock.look(Thread.State.RUNNABLE, 400);
        clock.reset(500);
        clock.look(Thread.State.RUNNABLE, 500);

        assertThat(clock.look(Thread.State.RUNNABLE, 530)).isEqualTo(30);
    }

    @Test
    void shouldCountAllTheTimeOfASeedThatIsBlocked() {
        clock.look(Thread.State.WAITING, 0);

        assertThat(clock.look(Thread.State.BLOCKED, 0)).isEqualTo(2 * SeedClock.LOOKS_APART_NS);
    }
}
