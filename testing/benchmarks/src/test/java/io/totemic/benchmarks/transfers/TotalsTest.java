/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.transfers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class TotalsTest {
    private static final Totals AFTER_ONE_FROM_0_TO_2 =
            Totals.of(List.of(5L, 5L, 5L)).after(2);

    @Test
    void shouldMatchATransferThatWasMadeOnce() {
        assertThat(Totals.of(List.of(4L, 5L, 6L))).isEqualTo(AFTER_ONE_FROM_0_TO_2);
    }

    @Test
    void shouldNotMatchALostOrDoubledTransferOrHalfOfOne() {
        assertThat(AFTER_ONE_FROM_0_TO_2)
                .isNotIn(
                        Totals.of(List.of(5L, 5L, 5L)), Totals.of(List.of(3L, 5L, 7L)), Totals.of(List.of(5L, 5L, 6L)));
    }
}
