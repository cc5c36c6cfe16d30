/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DeadlinesTest {

    @ParameterizedTest
    @CsvSource({"silence: 900, 0.45, 0.9, 1.9", "silence: 0, 1.825, 8.0, 8.7"})
    void shouldAddHalfATimeoutToTheTimesOfTheManual(
            final String line, final double allowanceS, final double exclusionS, final double takeoverS) {
        final Deadlines deadlines =
                new Deadlines(CorosyncConf.on(Hosts.LOOPBACK, 3).with("totemic", line));

        assertThat(deadlines.allowanceS()).isEqualTo(allowanceS);
        assertThat(deadlines.exclusionS()).isCloseTo(exclusionS + allowanceS, within(0.05));
        assertThat(deadlines.takeoverS()).isCloseTo(takeoverS + allowanceS, within(0.05));
    }
}
