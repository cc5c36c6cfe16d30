/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class TailSharesTest {
    private static final long POOL = 4_000_000;

    private final TailShares<String> tails = new TailShares<>();

    @Test
    void shouldTakeFromAnIdleTailWhatABusyOneIsOwed() {
        assertThat(tails.allow("idle", POOL, POOL)).isEqualTo(POOL);
        assertThat(tails.allow("busy", 0, POOL)).isEqualTo(POOL / 2);
        assertThat(tails.takeTooLong(POOL)).isEmpty();

        tails.allow("busy", POOL / 4, POOL);

        assertThat(tails.takeTooLong(POOL)).containsExactly("idle");
        assertThat(tails.takeTooLong(POOL)).isEmpty();
        assertThat(tails.allow("idle", POOL, POOL)).isEqualTo(POOL * 3 / 4);
    }

    @Test
    void shouldGiveWayWhenThePoolShrinks() {
        tails.allow("idle", POOL, POOL);

        assertThat(tails.takeTooLong(0)).containsExactly("idle");
        assertThat(tails.allow("idle", POOL, 0)).isZero();
    }
}
