/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.silence.core;

import static io.totemic.quorum.Tables.MS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Times are in ms. */
class StallsTest {

    private final Stalls stalls = new Stalls();

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                   | gaps | length | one every | stalling
            gaps for a fifth of 10 s | 7    | 300    | 1000      | true
            gaps for less than that  | 6    | 300    | 1000      | false
            gaps further apart       | 20   | 300    | 2000      | false
            two pauses, however long | 2    | 4000   | 4500      | false
            four long pauses         | 4    | 1000   | 2000      | true
            """)
    void shouldTellAHabitFromAPause(
            final String name, final int gaps, final long lengthMs, final long everyMs, final boolean isStalling) {
        assertThat(stalls.isStalling(stall(0, gaps, lengthMs, everyMs))).isEqualTo(isStalling);
    }

    @Test
    void shouldBanForTwiceAsLongEachTimeUpToALimit() {
        final List<Long> bansMs = new ArrayList<>();
        long nowNs = 0;
        for (int i = 0; i < 6; i++) {
            nowNs = stall(nowNs, 7, 300, 1000);
            final long banNs = stalls.onAbsent(nowNs);
            bansMs.add(banNs / MS);
            nowNs += banNs;
            assertThat(stalls.isStalling(nowNs - 1)).isTrue();
            assertThat(stalls.onAbsent(nowNs)).isZero();
            assertThat(stalls.isStalling(nowNs)).isFalse();
        }

        assertThat(bansMs).containsExactly(10_000L, 20_000L, 40_000L, 80_000L, 160_000L, 160_000L);
    }

    @Test
    void shouldProlongABanWhileTheGapsGoOn() {
        final long bannedNs = stall(0, 7, 300, 1000);
        final long endNs = bannedNs + stalls.onAbsent(bannedNs);
        stalls.onGap(300 * MS, endNs - MS);

        assertThat(stalls.onAbsent(endNs)).isEqualTo(Stalls.WINDOW_NS);
        stalls.pardon();
        assertThat(stalls.isStalling(endNs)).isFalse();
    }

    private long stall(final long fromNs, final int gaps, final long lengthMs, final long everyMs) {
        for (int gap = 1; gap <= gaps; gap++) {
            stalls.onGap(lengthMs * MS, fromNs + gap * everyMs * MS);
        }
        return fromNs + gaps * everyMs * MS;
    }
}
