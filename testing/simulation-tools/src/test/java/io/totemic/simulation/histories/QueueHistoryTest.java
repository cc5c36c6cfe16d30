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

@Tag("full")
@Tag("virtual")
final class QueueHistoryTest {

    @Test
    void shouldKeepItsGuaranteesUnderFaults() {
        final Map<String, Long> counts = new TreeMap<>();
        Histories.drawn(HistoryKind.QUEUE, OptionalInt.of(3)).run(1, 6, outcome -> {
            assertThat(outcome.violations()).as("seed %d", outcome.seed()).isEmpty();
            counts.putAll(outcome.counts());
            return true;
        });

        assertThat(counts).containsKeys("deliveries", "claims lost", "puts UNKNOWN", "blackouts", "faults: partitions");
    }

    /** An offer had crossed a cancellation, so a consumer got a job too many and gave it back. */
    @Test
    void shouldOfferNoSlotThatALostJobHasTakenMeanwhile() {
        Histories.drawn(HistoryKind.QUEUE, OptionalInt.empty()).run(1212000038L, 1, outcome -> {
            assertThat(outcome.violations()).isEmpty();
            return true;
        });
    }
}
