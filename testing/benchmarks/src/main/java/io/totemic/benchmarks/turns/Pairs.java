/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.turns;

import io.totemic.systemtests.harness.Ratios;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Our turns against one peer. Results with the same index are from turns that followed each other directly. */
public record Pairs<R>(String peer, List<R> ours, List<R> theirs) {

    /** Above 1 if our side is the better one. */
    public Ratios ratios(final Figure<R> figure) {
        return Ratios.of(IntStream.range(0, ours.size())
                .mapToDouble(pair -> figure.ratio(ours.get(pair), theirs.get(pair)))
                .toArray());
    }

    /** The median of these ratios and its spread, in Markdown. It is bold if the whole spread is below 1. */
    public String cell(final Figure<R> figure) {
        final Ratios ratios = ratios(figure);
        final String median = String.format(Locale.ROOT, ratios.high() < 1 ? "**%.2f**" : "%.2f", ratios.median());
        return String.format(Locale.ROOT, "%s (%.2f-%.2f)", median, ratios.low(), ratios.high());
    }
}
