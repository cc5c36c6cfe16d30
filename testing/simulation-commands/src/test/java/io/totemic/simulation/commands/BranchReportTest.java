/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.simulation.commands.BranchReport.Row;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class BranchReportTest {
    private static List<String> linesOf(final Row... rows) {
        final StringWriter printed = new StringWriter();
        new BranchReport(List.of(rows)).print(new PrintWriter(printed));
        return printed.toString().lines().toList();
    }

    @Test
    void shouldListWhatWasMissedAndGiveTheReasons() {
        assertThat(linesOf(
                        new Row("TAKEN", true, Optional.empty()),
                        new Row("MISSED", false, Optional.empty()),
                        new Row("REAL_ONLY", false, Optional.of("It needs a kernel.")),
                        new Row("MISJUDGED", true, Optional.of("It needs threads."))))
                .containsExactly(
                        "2 of 4 rare branches were reached.",
                        "No seed has reached:",
                        "  MISSED",
                        "The simulator cannot reach:",
                        "  REAL_ONLY: It needs a kernel.",
                        "Reached, so the reason is wrong:",
                        "  MISJUDGED: It needs threads.");
    }

    @Test
    void shouldOnlyCountIfAllWereReached() {
        assertThat(linesOf(new Row("TAKEN", true, Optional.empty())))
                .containsExactly("1 of 1 rare branches were reached.");
    }
}
