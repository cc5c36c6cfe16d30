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
final class TopicHistoryTest {
    @Test
    void shouldShowEachSubscriberTheOneLogUnderFaults() {
        final Map<String, Long> counts = new TreeMap<>();
        Histories.drawn(HistoryKind.TOPIC, OptionalInt.of(3)).run(1, 6, outcome -> {
            assertThat(outcome.violations()).as("seed %d", outcome.seed()).isEmpty();
            counts.putAll(outcome.counts());
            return true;
        });
        assertThat(counts).containsKeys("deliveries", "gaps", "removals checked", "blackouts", "faults: of clients");
    }

    /** The history demanded a last event of a topic that had filled its budget. */
    @Test
    void shouldTakeEventsAgainWhenAFullBudgetIsRaised() {
        Histories.drawn(HistoryKind.TOPIC, OptionalInt.empty()).run(323212452805L, 1, outcome -> {
            assertThat(outcome.violations()).isEmpty();
            assertThat(outcome.counts()).containsKey("calls FULL");
            return true;
        });
    }

    /** The only survivor of a cut had accepted an event, whose repetition the lost majority refused as FULL. */
    @Test
    void shouldAllowANewLifeAnEventThatALostOneHasRefused() {
        Histories.drawn(HistoryKind.TOPIC, OptionalInt.of(3)).run(5, 1, outcome -> {
            assertThat(outcome.violations()).isEmpty();
            assertThat(outcome.counts()).containsKeys("calls FULL", "faults: stale survivors");
            return true;
        });
    }

    @Test
    void shouldHideNoEventOfACutOffReplicaBehindSubscribers() {
        Histories.drawn(HistoryKind.TOPIC, OptionalInt.of(3)).run(23, 1, outcome -> {
            assertThat(outcome.violations()).isEmpty();
            return true;
        });
    }
}
