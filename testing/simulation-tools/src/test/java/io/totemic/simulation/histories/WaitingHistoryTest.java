/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("virtual")
final class WaitingHistoryTest {

    @Test
    void shouldEndNothingEarlyOrVeryLateWhileTicksArePutOff() {
        final Map<String, Long> counts = new TreeMap<>();
        Histories.drawn(HistoryKind.WAITING, OptionalInt.of(3)).run(2, 2, outcome -> {
            assertThat(outcome.violations()).as("seed %d", outcome.seed()).isEmpty();
            counts.putAll(outcome.counts());
            return true;
        });
        assertThat(counts).containsKeys("waits", "limits");
    }
}
