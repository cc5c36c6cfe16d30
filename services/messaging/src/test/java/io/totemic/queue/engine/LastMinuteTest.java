/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.queue.core.Tally;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class LastMinuteTest {
    private long nowS = 1000;
    private final LastMinute minute = new LastMinute(() -> TimeUnit.SECONDS.toNanos(nowS));

    private void serve(final long atS, final long put) {
        nowS = atS;
        minute.onServing(new Tally(put, 0, 0, 0));
    }

    @Test
    void shouldCountEachJobForAMinute() {
        serve(1000, 0);
        serve(1000, 4);
        serve(1000, 10);
        serve(1030, 11);
        nowS = 1059;
        assertThat(minute.counts()).isEqualTo(Map.of("putLastMinute", 11L));
        nowS = 1060;
        assertThat(minute.counts()).isEqualTo(Map.of("putLastMinute", 1L));
        nowS = 1090;
        assertThat(minute.counts()).isEmpty();
    }

    @Test
    void shouldCountNothingThatItHasLoadedAndSayHowLongItHasWatched() {
        minute.onPaused();
        serve(1001, 500);
        assertThat(minute.counts()).isEmpty();
        serve(1010, 503);
        assertThat(minute.counts()).isEqualTo(Map.of("putLastMinute", 3L, "watchedSeconds", 10L));
    }

    @Test
    void shouldGoOnAfterANewRingButNotAfterAnAbsenceOrARecovery() {
        serve(1000, 0);
        minute.onPaused();
        serve(1002, 5);
        assertThat(minute.counts()).isEqualTo(Map.of("putLastMinute", 5L));
        minute.onPaused();
        serve(1040, 900);
        assertThat(minute.counts()).isEmpty();
        serve(1041, 901);
        serve(1042, 7);
        assertThat(minute.counts()).isEmpty();
    }
}
