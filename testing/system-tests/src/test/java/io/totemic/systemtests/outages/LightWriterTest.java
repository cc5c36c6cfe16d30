/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.outages;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class LightWriterTest {
    @Test
    void shouldCountTheGapsAtBothEndsOfAPeriod() {
        assertThat(LightWriter.longestGapNs(LongStream.of(1, 17, 19, 40), 10, 20))
                .isEqualTo(7);
        assertThat(LightWriter.longestGapNs(LongStream.of(11, 12, 40), 10, 20)).isEqualTo(8);
        assertThat(LightWriter.longestGapNs(LongStream.of(12, 18), 10, 20)).isEqualTo(6);
        assertThat(LightWriter.longestGapNs(LongStream.of(), 10, 20)).isEqualTo(10);
    }
}
