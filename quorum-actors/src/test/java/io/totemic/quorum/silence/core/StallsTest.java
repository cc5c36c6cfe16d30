/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.silence.core;

import static io.totemic.quorum.Tables.MS;
import static org.assertj.core.api.Assertions.assertThat;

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
    void shouldBeginAfreshWhenAStallingNodeIsAdmitted() {
        final long nowNs = stall(0, 7, 300, 1000);

        stalls.pardon(nowNs);

        assertThat(stalls.isStalling(nowNs)).isFalse();
    }

    private long stall(final long fromNs, final int gaps, final long lengthMs, final long everyMs) {
        for (int gap = 1; gap <= gaps; gap++) {
            stalls.onGap(lengthMs * MS, fromNs + gap * everyMs * MS);
        }
        return fromNs + gaps * everyMs * MS;
    }
}
