/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.HdrHistogram.Histogram;

/** Histograms of durations in ns, as text that a member reports and as text for people. */
public final class Histograms {

    private static final long LONGEST_NS = 600_000_000_000L;
    private static final int DIGITS = 3;
    private static final double NANOS_PER_MICRO = 1e3;

    private Histograms() {}

    /** An empty one. */
    public static Histogram create() {
        return new Histogram(LONGEST_NS, DIGITS);
    }

    /** Records a duration; what has no place is recorded as the nearest that has one. */
    public static void record(final Histogram histogram, final long ns) {
        histogram.recordValue(Math.max(0, Math.min(ns, LONGEST_NS)));
    }

    /** One word: {@code ns:count,...}, or - if there is nothing. */
    public static String word(final Histogram histogram) {
        final String values = StreamSupport.stream(histogram.recordedValues().spliterator(), false)
                .map(value -> value.getValueIteratedTo() + ":" + value.getCountAtValueIteratedTo())
                .collect(Collectors.joining(","));
        return values.isEmpty() ? "-" : values;
    }

    /** Adds what {@link #word} has written. */
    public static void add(final Histogram histogram, final String word) {
        if (!word.equals("-")) {
            for (final String pair : word.split(",", -1)) {
                final int colon = pair.indexOf(':');
                histogram.recordValueWithCount(
                        Math.min(LONGEST_NS, Long.parseLong(pair.substring(0, colon))),
                        Long.parseLong(pair.substring(colon + 1)));
            }
        }
    }

    /** A percentile in µs. */
    public static double micros(final Histogram histogram, final double percentile) {
        return histogram.getValueAtPercentile(percentile) / NANOS_PER_MICRO;
    }

    /** Percentiles for people. */
    public static String summary(final Histogram histogram) {
        return String.format(
                Locale.ROOT,
                "p50 %.0f us, p99 %.0f us, p99.9 %.0f us, max %.0f us, of %d",
                micros(histogram, 50),
                micros(histogram, 99),
                micros(histogram, 99.9),
                micros(histogram, 100),
                histogram.getTotalCount());
    }
}
