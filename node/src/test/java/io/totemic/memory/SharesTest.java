/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SharesTest {
    private static final long SIZE = 5_000_000;

    private final Shares tails = new Shares(Weight.LOG_TAIL, SIZE);
    private final List<String> asked = new ArrayList<>();
    private final Shares.Share idle = tails.open(() -> asked.add("idle"));
    private final Shares.Share busy = tails.open(() -> asked.add("busy"));

    @Test
    void shouldAskAnIdleUserOnceToGiveWayToABusyOne() {
        idle.set(idle.mostBytes());
        assertThat(tails.totalBytes()).isEqualTo(4_000_000);
        assertThat(asked).isEmpty();

        busy.set(500_000);
        busy.set(600_000);

        assertThat(asked).containsExactly("idle");
        assertThat(idle.mostBytes()).isEqualTo(3_520_000);
    }

    @Test
    void shouldEndWithEqualSharesForEqualAppetites() {
        for (int round = 0; round < 40; round++) {
            idle.set(idle.mostBytes());
            busy.set(busy.mostBytes());
        }

        assertThat(List.of(idle.mostBytes(), busy.mostBytes())).allMatch(bytes -> Math.abs(bytes - SIZE * 4 / 9) < 9);
    }

    @Test
    void shouldAskAllWhenThePoolShrinks() {
        idle.set(1_000_000);
        busy.set(1_000);

        tails.resize(0);

        assertThat(asked).containsExactly("idle", "busy");
        assertThat(idle.mostBytes()).isZero();
    }
}
