/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.transfers;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.systemtests.harness.Histograms;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TurnTest {
    private static Turn turn(final Long... byCaller) {
        return new Turn(List.of(byCaller), 0.5, Histograms.create(), Histograms.create(), 1);
    }

    @Test
    void shouldFindTheSlowestCallerOverAllTurnsTogether() {
        assertThat(Turn.shareOfSlowest(List.of(turn(0L, 10L), turn(5L, 5L)))).isEqualTo(0.5);
        assertThat(Turn.shareOfSlowest(List.of(turn(0L, 10L), turn(10L, 0L)))).isEqualTo(1);
    }
}
