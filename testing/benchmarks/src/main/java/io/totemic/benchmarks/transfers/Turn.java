/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.transfers;

import io.totemic.benchmarks.turns.Figure;
import io.totemic.systemtests.harness.Histograms;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * The result of a turn.
 *
 * @param byCaller the transfers that were confirmed within its seconds, so that a caller who sleeps at the end does not
 *     lower the rate
 * @param latencies of all its transfers
 * @param eventDelays from the confirmation of a transfer to the arrival of its event
 * @param settledS until all its transfers were confirmed, and all their jobs and events had arrived
 */
record Turn(List<Long> byCaller, double seconds, Histogram latencies, Histogram eventDelays, double settledS) {
    static final Figure<Turn> RATE = Figure.rate(Turn::perSecond);

    double perSecond() {
        return byCaller.stream().mapToLong(Long::longValue).sum() / seconds;
    }

    double settledPerSecond() {
        return latencies.getTotalCount() / settledS;
    }

    /** The transfers of the caller with the fewest in all these turns, relative to the mean of the callers. */
    static double shareOfSlowest(final List<Turn> turns) {
        final LongSummaryStatistics callers = IntStream.range(
                        0, turns.getFirst().byCaller.size())
                .mapToLong(caller -> turns.stream()
                        .mapToLong(turn -> turn.byCaller.get(caller))
                        .sum())
                .summaryStatistics();
        return callers.getMin() / callers.getAverage();
    }

    /** A percentile of all these turns together. */
    static double millis(final List<Turn> turns, final Function<Turn, Histogram> times, final double percentile) {
        final Histogram all = Histograms.create();
        turns.stream().map(times).forEach(all::add);
        return Histograms.micros(all, percentile) / 1e3;
    }
}
