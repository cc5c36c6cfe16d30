/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.protocol.DataHeaderFlyweight;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Rows are numbered through the terms, whose ids wrap around. */
final class EarlyRowsTest {
    private static final int ROW_BYTES = 1024;
    private static final int ROWS_PER_TERM = 64;
    private static final int FIRST_TERM = Integer.MAX_VALUE;

    private final EarlyRows early = new EarlyRows();
    private final List<Integer> passed = new ArrayList<>();
    private long nowNs;

    private void offer(final int... numbers) {
        for (final int number : numbers) {
            final UnsafeBuffer row = new UnsafeBuffer(new byte[ROW_BYTES]);
            new DataHeaderFlyweight(row)
                    .termId(FIRST_TERM + number / ROWS_PER_TERM)
                    .termOffset(number % ROWS_PER_TERM * ROW_BYTES)
                    .frameLength(ROW_BYTES);
            early.offer(row, ROW_BYTES, (taken, bytes) -> passed.add(number), nowNs);
        }
    }

    private void becomeWary() {
        offer(0, 2, 1);
        assertThat(passed).containsExactly(0, 2, 1);
        passed.clear();
    }

    @Test
    void shouldNotWaitForALossOnAPathThatKeepsTheOrder() {
        offer(0, 2, 5);

        assertThat(passed).containsExactly(0, 2, 5);
    }

    @Test
    void shouldRestoreTheOrderAcrossTheEndOfATerm() {
        becomeWary();

        for (int first = 3; first < 201; first += 3) {
            offer(first + 2, first + 1, first + 2, first);
        }

        assertThat(passed).hasSize(198).isSorted();
        assertThat(early.isWaiting()).isFalse();
    }

    @Test
    void shouldWaitForSeveralLossesAtOnceAndOnlyForAMoment() {
        becomeWary();
        offer(4, 6, 8);

        early.expire(EarlyRows.WAIT_NS - 1);
        assertThat(passed).isEmpty();
        early.expire(EarlyRows.WAIT_NS);
        assertThat(passed).containsExactly(4, 6, 8);

        nowNs = EarlyRows.WARY_NS;
        offer(10);
        assertThat(passed).endsWith(10);
    }

    @Test
    void shouldGiveUpAGapWhenItHoldsTooMuch() {
        becomeWary();
        final int fitting = EarlyRows.HELD_MAX_BYTES / ROW_BYTES;

        for (int number = 4; number <= 4 + fitting; number++) {
            offer(number);
        }

        assertThat(passed).hasSize(fitting + 1).isSorted();
    }
}
