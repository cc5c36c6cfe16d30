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
final class ClientHistoryTest {
    @Test
    void shouldStayRightForClientsUnderFaults() {
        final Map<String, Long> counts = new TreeMap<>();

        Histories.drawn(HistoryKind.CLIENTS, OptionalInt.of(3)).run(1, 4, outcome -> {
            assertThat(outcome.violations()).as("seed %d", outcome.seed()).isEmpty();
            counts.putAll(outcome.counts());
            return true;
        });

        assertThat(counts)
                .containsKeys("grants", "locks lost", "calls done", "calls UNKNOWN", "faults: nodes of holders")
                .containsKeys("copies made whole", "copies changed");
    }

    @Test
    void shouldAwaitANodeThatIsBannedForAPauseThatOutlastsTheFaults() {
        Histories.drawn(HistoryKind.CLIENTS, OptionalInt.empty()).run(1983500433L, 1, outcome -> {
            assertThat(outcome.violations()).isEmpty();
            return true;
        });
    }

    @Test
    void shouldStayRightForAClientThatMovesAtTheWorstMoments() {
        final Map<String, Long> counts = new TreeMap<>();

        Histories.drawn(HistoryKind.MOVES, OptionalInt.empty()).run(1, 12, outcome -> {
            assertThat(outcome.violations()).as("seed %d", outcome.seed()).isEmpty();
            counts.putAll(outcome.counts());
            return true;
        });

        assertThat(counts)
                .containsKeys("moves at the last moment", "writes left behind", "orphans without quorum")
                .containsKey("restarts of all nodes");
    }
}
