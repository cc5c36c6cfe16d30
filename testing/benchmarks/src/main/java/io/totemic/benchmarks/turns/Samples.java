/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.turns;

import io.totemic.benchmarks.harness.Median;
import io.totemic.systemtests.harness.Report;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The figures of all turns of a section. */
public final class Samples {
    private record Cell(String entrant, String figure) {}

    private final Map<Cell, List<Double>> values = new HashMap<>();

    /** Lets the entrants take turns, and closes them. Each figure is written to {@code log} at once. */
    public static Samples take(
            final List<? extends Entrant> entrants, final int rounds, final Writer log, final Report report)
            throws IOException, InterruptedException {
        final Samples samples = new Samples();
        try (PrintWriter lines = new PrintWriter(log, true)) {
            for (final Entrant entrant : entrants) {
                entrant.prepare();
            }
            for (int round = 1; round <= rounds; round++) {
                for (final Entrant entrant : entrants) {
                    report.say("round %d: %s", round, entrant.name());
                    entrant.takeTurn((figure, value) -> {
                        samples.add(entrant.name(), figure, value);
                        lines.printf(Locale.ROOT, "%s\t%s\t%.3f%n", entrant.name(), figure, value);
                    });
                }
            }
        } finally {
            entrants.forEach(Entrant::close);
        }
        return samples;
    }

    void add(final String entrant, final String figure, final double value) {
        values.computeIfAbsent(new Cell(entrant, figure), cell -> new ArrayList<>())
                .add(value);
    }

    /** The median of the turns. */
    public Median of(final String entrant, final String figure) {
        return Median.of(values.getOrDefault(new Cell(entrant, figure), List.of()), value -> value);
    }

    /** The peer with the best median. */
    public String best(final List<String> peers, final String figure, final boolean isMoreBetter) {
        return Collections.max(
                peers,
                Comparator.comparingDouble(
                        peer -> (isMoreBetter ? 1 : -1) * of(peer, figure).middle()));
    }
}
