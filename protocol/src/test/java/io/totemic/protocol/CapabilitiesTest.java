/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class CapabilitiesTest {

    private static final Capabilities LATER = Capabilities.OWN.plus(60).plus(63);

    @Test
    void shouldKeepOfTwoSetsWhatIsInBoth() {
        assertThat(LATER.and(Capabilities.OWN)).isEqualTo(Capabilities.OWN);
        assertThat(LATER.and(Capabilities.NONE)).isEqualTo(Capabilities.NONE);
        assertThat(Capabilities.ALL.and(LATER)).isEqualTo(LATER);
        assertThat(LATER.minus(Capabilities.OWN))
                .isEqualTo(Capabilities.NONE.plus(60).plus(63));
    }

    @Test
    void shouldTellWhetherAllAreThere() {
        assertThat(LATER.hasAll(Capabilities.OWN)).isTrue();
        assertThat(Capabilities.OWN.hasAll(LATER)).isFalse();
        assertThat(Capabilities.OWN.has(Capability.CAPABILITIES)).isTrue();
        assertThat(Capabilities.NONE.has(Capability.CAPABILITIES)).isFalse();
    }

    @Test
    void shouldNameTheNumbers() {
        assertThat(Capabilities.NONE.plus(63).plus(0).plus(9)).hasToString("0,9,63");
        assertThat(Capabilities.NONE).hasToString("none");
    }

    @Test
    void shouldReadWhatItWrites() {
        assertThat(Capabilities.parse(LATER.toString())).isEqualTo(LATER);
        assertThat(Capabilities.parse("none")).isEqualTo(Capabilities.NONE);
        assertThatThrownBy(() -> Capabilities.parse("1;2"))
                .hasMessage("capabilities are '1;2', must be numbers separated by commas, or none");
    }

    @Test
    void shouldRefuseANumberThatHasNoPlace() {
        assertThatThrownBy(() -> Capabilities.NONE.plus(64)).hasMessage("capability is 64, must be 0..63");
        assertThatThrownBy(() -> Capabilities.NONE.plus(-1)).hasMessage("capability is -1, must be 0..63");
    }

    /** A number on the wire can never be reassigned. */
    @Test
    void shouldGiveEachCapabilityANumberOfItsOwn() {
        assertThat(Arrays.stream(Capability.values()).map(Capability::number)).doesNotHaveDuplicates();
        assertThat(Capability.CAPABILITIES.number()).isZero();
    }
}
