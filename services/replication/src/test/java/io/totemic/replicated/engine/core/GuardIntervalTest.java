/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class GuardIntervalTest {
    private static final long MILLI = 1_000_000;

    @Test
    void shouldGrowAtOnceAndShrinkWhenWritesAreFastAgain() {
        final GuardInterval guard = new GuardInterval();

        guard.onRoundTrip(60 * MILLI);
        assertThat(guard.lengthNs()).isEqualTo(130 * MILLI);

        guard.onRoundTrip(30_000 * MILLI);
        assertThat(guard.lengthNs()).isEqualTo(250 * MILLI);

        for (int i = 0; i < 100; i++) {
            guard.onRoundTrip(MILLI);
        }
        assertThat(guard.lengthNs()).isEqualTo(12 * MILLI);
    }
}
