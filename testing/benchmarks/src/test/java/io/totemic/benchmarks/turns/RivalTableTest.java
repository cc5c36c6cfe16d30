/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.turns;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class RivalTableTest {
    @Test
    void shouldCompareWithTheBestMedianOfThePeerAndMarkWhereTotemicTrails() {
        final Samples samples = new Samples();
        samples.add("own", "x", 20);
        samples.add("tuned", "x", 40);
        List.of(1.0, 5.0, 99.0).forEach(value -> samples.add("default", "x", value));

        final RivalTable table = new RivalTable()
                .of(samples, "own", List.of("default", "tuned"))
                .rate("rate", "x")
                .cost("time", "x");

        assertThat(table.toString().lines().skip(2))
                .containsExactly(
                        "| rate | 20 (20-20) | 40 (40-40) | tuned | **0.5** |",
                        "| time | 20 (20-20) | 5 (1-99) | default | **0.25** |");
    }
}
