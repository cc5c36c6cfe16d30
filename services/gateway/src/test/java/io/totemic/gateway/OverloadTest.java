/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class OverloadTest {

    private static final long MS = 1_000_000;

    private final Overload overload = new Overload();

    @Test
    void shouldTakeNeitherACoarseSchedulerNorAnIdleTimeForOverload() {
        overload.expectTick(50 * MS);
        overload.onTick(150 * MS);

        assertThat(overload.isPresent(150 * MS)).isFalse();
        assertThat(overload.isPresent(60_000 * MS)).isFalse();
    }

    @Test
    void shouldNoticeAPauseBeforeTheTickArrives() {
        overload.expectTick(50 * MS);

        assertThat(overload.isPresent(1_000 * MS)).isTrue();
    }

    @Test
    void shouldRememberALateTickForFiveSeconds() {
        overload.expectTick(50 * MS);
        overload.onTick(300 * MS);

        assertThat(overload.isPresent(5_299 * MS)).isTrue();
        assertThat(overload.isPresent(5_300 * MS)).isFalse();
    }
}
