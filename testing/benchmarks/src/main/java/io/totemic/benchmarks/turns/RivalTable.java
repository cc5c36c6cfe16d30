/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.turns;

import io.totemic.benchmarks.harness.Median;
import io.totemic.systemtests.harness.Ratios;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;

/** A table in Markdown: Totemic beside the setting of a peer that is best in each row. */
public final class RivalTable {
    private static final MathContext THREE_DIGITS = new MathContext(3);

    private final StringBuilder text =
            new StringBuilder("| | Totemic | the peer at its best | in the setting | ratio |\n|---|---|---|---|---|\n");
    private final StringBuilder allPairs = new StringBuilder("row\tsetting of the peer\tTotemic\tpeer\n");

    /** Adds a row with both medians and their ranges, and with the median of the pairs' ratios and its spread. */
    public <R> void row(final String label, final Samples<R> samples, final Figure<R> figure) {
        final Pairs<R> best = samples.bestPeer(figure);
        final Ratios ratios = best.ratios(figure);
        final String shown = cell(ratios.median(), ratios.low(), ratios.high());
        text.append("| ")
                .append(String.join(
                        " | ",
                        label,
                        cell(best.ours(), figure),
                        cell(best.theirs(), figure),
                        best.peer(),
                        ratios.high() < 1 ? "**" + shown + "**" : shown))
                .append(" |\n");
        for (final Pairs<R> pairs : samples.pairs()) {
            for (int pair = 0; pair < pairs.ours().size(); pair++) {
                allPairs.append(String.format(
                        Locale.ROOT,
                        "%s\t%s\t%.4f\t%.4f%n",
                        label,
                        pairs.peer(),
                        figure.value().applyAsDouble(pairs.ours().get(pair)),
                        figure.value().applyAsDouble(pairs.theirs().get(pair))));
            }
        }
    }

    /** A line for each pair behind the rows, for all settings of the peer, with tabs between the columns. */
    public String allPairs() {
        return allPairs.toString();
    }

    private static <R> String cell(final List<R> results, final Figure<R> figure) {
        final Median median = Median.of(results, figure.value());
        return cell(median.middle(), median.least(), median.greatest());
    }

    private static String cell(final double middle, final double low, final double high) {
        return rounded(middle) + (low == high ? "" : " (" + rounded(low) + "-" + rounded(high) + ")");
    }

    /** A peer that stalls for a whole turn gives an infinite ratio. */
    private static String rounded(final double value) {
        return Double.isFinite(value)
                ? BigDecimal.valueOf(value)
                        .round(THREE_DIGITS)
                        .stripTrailingZeros()
                        .toPlainString()
                : "infinite";
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
