/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class IdleWatchTest {

    @Test
    void shouldBeIdleAfterTheVisitsAndTheTime() {
        final IdleWatch watch = new IdleWatch(2, false, 0);
        for (int visit = 0; visit < 3; visit++) {
            assertThat(watch.isIdle(true, TotemSettings.IDLE_TIME_NS)).isFalse();
            watch.onToken(0, 0, true, 1);
        }
        // Counted from the first visit without progress, which is at 1 ns.
        assertThat(watch.isIdle(true, TotemSettings.IDLE_TIME_NS)).isFalse();
        assertThat(watch.isIdle(true, TotemSettings.IDLE_TIME_NS + 1)).isTrue();
    }

    /** A node that is still receiving missing frames must not wait for a held token. */
    @Test
    void shouldNotBeIdleWhileSomebodyCatchesUp() {
        final IdleWatch watch = new IdleWatch(2, false, 0);
        for (int aru = 1; aru < 100; aru++) {
            watch.onToken(100, aru, true, aru * TotemSettings.IDLE_TIME_NS);
            assertThat(watch.isIdle(true, aru * TotemSettings.IDLE_TIME_NS)).isFalse();
        }
    }

    /** The extra visit of the holder must not make the number of visits overflow. */
    @Test
    void shouldNeverBeIdleWithTheLargestNumberOfVisits() {
        final IdleWatch watch = new IdleWatch(Integer.MAX_VALUE, false, 0);
        for (int visit = 0; visit < 100; visit++) {
            watch.onToken(0, 0, true, 1);
        }
        assertThat(watch.isIdle(true, TotemSettings.IDLE_TIME_NS)).isFalse();
    }
}
