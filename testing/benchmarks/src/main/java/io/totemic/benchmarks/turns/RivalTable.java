/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.turns;

import io.totemic.benchmarks.harness.Median;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;

/** A table in Markdown: Totemic beside the setting of a peer that is best in each row. */
public final class RivalTable {
    private static final MathContext THREE_DIGITS = new MathContext(3);
    private static final MathContext TWO_DIGITS = new MathContext(2);

    private final StringBuilder text =
            new StringBuilder("| | Totemic | the peer at its best | in the setting | ratio |\n|---|---|---|---|---|\n");
    private Samples samples;
    private String own;
    private List<String> peers;

    /** Says whose figures the following rows show. */
    public RivalTable of(final Samples newSamples, final String newOwn, final List<String> newPeers) {
        samples = newSamples;
        own = newOwn;
        peers = List.copyOf(newPeers);
        return this;
    }

    /** A row in which more is better. */
    public RivalTable rate(final String label, final String figure) {
        return row(label, figure, figure, true);
    }

    /** The same, where the peer does something else. */
    public RivalTable rate(final String label, final String figure, final String peerFigure) {
        return row(label, figure, peerFigure, true);
    }

    /** A row in which less is better. */
    public RivalTable cost(final String label, final String figure) {
        return row(label, figure, figure, false);
    }

    private RivalTable row(
            final String label, final String figure, final String peerFigure, final boolean isMoreBetter) {
        final String peer = samples.best(peers, peerFigure, isMoreBetter);
        final Median ours = samples.of(own, figure);
        final Median theirs = samples.of(peer, peerFigure);
        final double ratio = isMoreBetter ? ours.middle() / theirs.middle() : theirs.middle() / ours.middle();
        final String shown = Double.isFinite(ratio) ? rounded(ratio, TWO_DIGITS) : "-";
        text.append("| ")
                .append(String.join(
                        " | ", label, cell(ours), cell(theirs), peer, ratio < 1 ? "**" + shown + "**" : shown))
                .append(" |\n");
        return this;
    }

    private static String cell(final Median median) {
        return rounded(median.middle(), THREE_DIGITS) + " (" + rounded(median.least(), THREE_DIGITS) + "-"
                + rounded(median.greatest(), THREE_DIGITS) + ")";
    }

    private static String rounded(final double value, final MathContext digits) {
        return BigDecimal.valueOf(value).round(digits).stripTrailingZeros().toPlainString();
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
