/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class CorosyncTokensTest {

    @Test
    void shouldReadWhatTheToolPrints() {
        assertThat(CorosyncTokens.countIn("stats.srp.orf_token_rx (u64) = 123456\n"))
                .isEqualTo(123_456);
    }

    @Test
    void shouldDivideTheTimeByTheTokens() {
        final CorosyncTokens before = new CorosyncTokens(1_000, 0);

        assertThat(new CorosyncTokens(5_000, 2_000_000_000L).since(before))
                .isEqualTo(new RunResult.Rotation(4_000, 500, 0, 0));
    }
}
