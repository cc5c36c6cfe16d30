/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.systemtests.harness.NodeProcess;
import java.util.List;
import org.junit.jupiter.api.Test;

final class JobLedgerTest {
    private static JobLedger after(final String... reports) {
        final JobLedger ledger = new JobLedger();
        for (final String report : reports) {
            final List<String> words = List.of(report.split(" "));
            ledger.add(new NodeProcess.Line(words.get(0), words.subList(1, words.size()), 0));
        }
        return ledger;
    }

    @Test
    void shouldFindAJobThatWasOnlyBegun() {
        assertThat(after("DONE 1", "PUT 1", "PUT 2", "BEGUN job 2 a 1").undone())
                .containsExactly(2L);
    }

    @Test
    void shouldAllowAnotherRunOnlyBeforeTheAcknowledgementAndWithAnotherToken() {
        final String run = "BEGUN job 1 b 2";
        final String end = "ACKNOWLEDGED job 1 b 4";
        assertThat(after(run, end, "BEGUN job 1 a 1").revived()).isEmpty();
        assertThat(after(run, end, "BEGUN job 1 a 5").revived()).containsExactly("job 1");
        assertThat(after(run, end, "BEGUN job 1 c 3").revived()).containsExactly("job 1");
        assertThat(after(run, run).doubled()).containsExactly("job 1");
    }

    @Test
    void shouldFindOccurrencesThatAreNotDeclaredOrCountTwice() {
        assertThat(after("FIRED 0 1 9000", "FIRED 2000 0 9000", "FIRED 4000 1 9000", "FIRED 5000 0 9000")
                        .miscounted())
                .containsExactly(2_000L, 4_000L);
    }
}
