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
final class BankHistoryTest {
    @Test
    void shouldKeepTransactionsSerialisableThroughFaultsAndRestores() {
        final Map<String, Long> counts = new TreeMap<>();
        Histories.drawn(HistoryKind.BANK, OptionalInt.of(3)).run(1, 2, outcome -> {
            assertThat(outcome.violations()).as("seed %d", outcome.seed()).isEmpty();
            outcome.counts().forEach((what, count) -> counts.merge(what, count, Long::sum));
            return true;
        });
        counts.values().removeIf(count -> count == 0);
        assertThat(counts)
                .containsKeys(
                        "transfers",
                        "functions that threw",
                        "commits that were shared",
                        "commits unknown to their callers",
                        "blackouts",
                        "restores",
                        "faults: of clients");
    }
}
