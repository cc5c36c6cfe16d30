/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.totemic.protocol.Level;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClaimedLevelTest {

    @Test
    void shouldAcceptBothLevels() {
        assertThat(ClaimedLevel.of("0.6")).isEqualTo(Level.V0_6);
        assertThat(ClaimedLevel.of("0.7")).isEqualTo(Level.V0_7);
    }

    @Test
    void shouldSayWhenANodeHoldsItsRingDown() {
        assertThat(ClaimedLevel.noticeOf(Level.CURRENT)).isEmpty();
        assertThat(ClaimedLevel.noticeOf(Level.V0_6).orElseThrow()).contains("level 0.6", "-Dtotemic.capabilities");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.5", "0.8", "0.6.0", "none", "0,1,2", ""})
    void shouldRefuseAnyOtherValueWithTheRemedy(final String value) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClaimedLevel.of(value))
                .withMessageContainingAll("totemic.capabilities", "must be 0.6 or 0.7", "Remove the option");
    }
}
