/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.Callable;

/**
 * The result of a comparison in pairs of turns: the median of the pairs' ratios, and its spread. The true median lies
 * between {@code low} and {@code high} with a confidence of 95 %, whatever the distribution of the ratios is. Fewer
 * than six pairs cannot give that confidence, and their spread is their whole range.
 */
public record Ratios(double median, double low, double high, int pairs) {

    private static final double RISK_ON_EACH_SIDE = 0.025;

    /** Summarises the ratios of one or more pairs. */
    public static Ratios of(final double... pairRatios) {
        final int pairs = pairRatios.length;
        if (pairs == 0) {
            throw new IllegalArgumentException("a comparison needs at least one pair of turns");
        }
        final double[] sorted = Arrays.stream(pairRatios).sorted().toArray();
        final double median = (sorted[(pairs - 1) / 2] + sorted[pairs / 2]) / 2;
        final int outside = outsideOnEachSide(pairs);
        return new Ratios(median, sorted[outside], sorted[pairs - 1 - outside], pairs);
    }

    /** Takes pairs of turns in alternating order, and divides the figure of each trial by that of its baseline. */
    public static Ratios ofTurns(final int pairs, final Callable<Double> trial, final Callable<Double> baseline)
            throws Exception {
        final double[] ratios = new double[pairs];
        for (int pair = 0; pair < pairs; pair++) {
            final boolean isTrialFirst = pair % 2 == 1;
            final double first = (isTrialFirst ? trial : baseline).call();
            final double second = (isTrialFirst ? baseline : trial).call();
            ScenarioFailure.unless(first > 0 && second > 0, "nothing was done in a whole turn");
            ratios[pair] = isTrialFirst ? first / second : second / first;
        }
        return of(ratios);
    }

    /** The sign test: each ratio falls below the true median as often as a coin shows heads. */
    private static int outsideOnEachSide(final int pairs) {
        double logChance = pairs * Math.log(0.5);
        double risk = Math.exp(logChance);
        int below = 0;
        while (risk <= RISK_ON_EACH_SIDE) {
            logChance += Math.log((double) (pairs - below) / (below + 1));
            risk += Math.exp(logChance);
            below++;
        }
        return Math.max(0, below - 1);
    }

    /** Such as {@code 0.98 (0.95 to 1.02, 40 pairs)}. */
    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%.2f (%.2f to %.2f, %d pairs)", median, low, high, pairs);
    }
}
