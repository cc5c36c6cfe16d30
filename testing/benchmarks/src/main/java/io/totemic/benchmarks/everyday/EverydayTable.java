/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.everyday;

import io.totemic.benchmarks.harness.Median;
import io.totemic.benchmarks.turns.Figure;
import io.totemic.benchmarks.turns.Samples;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;

/** A table in Markdown: the rate of each system, and how the first compares with each other one. */
final class EverydayTable {
    private static final Figure<Applications.Result> RATE = Figure.rate(Applications.Result::perSecond);
    private static final MathContext THREE_DIGITS = new MathContext(3);

    private final StringBuilder text = new StringBuilder();

    EverydayTable(final String title, final List<String> systems) {
        final List<String> head = new ArrayList<>(List.of(title));
        head.addAll(systems);
        systems.stream().skip(1).forEach(peer -> head.add("ratio to " + peer));
        head.add("slowest call in ms");
        add(head);
        text.append("|---".repeat(head.size())).append("|\n");
    }

    /** A ratio is bold if its whole spread is below 1. The slowest call is that of the first system. */
    void row(final String label, final Samples<Applications.Result> samples) {
        final List<String> cells = new ArrayList<>(List.of(label));
        for (int side = 0; side <= samples.pairs().size(); side++) {
            cells.add(new BigDecimal(
                            Math.round(Median.of(samples.of(side), RATE.value()).middle()), THREE_DIGITS)
                    .toPlainString());
        }
        samples.pairs().forEach(pairs -> cells.add(pairs.cell(RATE)));
        cells.add(String.valueOf(Math.round(
                Median.of(samples.ours(), Applications.Result::slowestMs).greatest())));
        add(cells);
    }

    private void add(final List<String> cells) {
        text.append("| ").append(String.join(" | ", cells)).append(" |\n");
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
