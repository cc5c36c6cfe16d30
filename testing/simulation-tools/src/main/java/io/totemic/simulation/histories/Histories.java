/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.DrivenSimulation;
import io.totemic.simulation.kit.SeedRun;
import io.totemic.simulation.kit.SimulatedCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Runs histories of one kind, one seed after another, on the thread of the caller. */
public final class Histories {

    /**
     * The outcome of one seed.
     *
     * @param seed the seed
     * @param violations each begins with the name of the check that found it, and a colon
     * @param counts statistics, by what was counted
     * @param failOversNs how long each fail-over took until the instance was running again
     */
    public record Outcome(long seed, List<String> violations, SortedMap<String, Long> counts, List<Long> failOversNs) {}

    private final HistoryKind kind;
    private final ClusterSettings settings;

    /** Histories of this kind on this number of nodes, 1 to 64. */
    public Histories(final HistoryKind kind, final int nodes) {
        this.kind = kind;
        settings = new ClusterSettings(nodes, new TreeMap<>(), false);
    }

    /**
     * Runs {@code seeds} seeds from {@code from} on, as long as {@code goesOn} returns true for the outcome of each.
     */
    public void run(final long from, final int seeds, final Predicate<Outcome> goesOn) {
        try (DrivenSimulation simulation = new DrivenSimulation()) {
            final Function<SimulatedCluster, History> begin = kind.prepare(simulation, settings);
            boolean isGoingOn = true;
            for (long seed = from; seed < from + seeds && isGoingOn; seed++) {
                isGoingOn = goesOn.test(run(simulation, seed, begin));
            }
        }
    }

    private Outcome run(
            final DrivenSimulation simulation, final long seed, final Function<SimulatedCluster, History> begin) {
        final SeedRun run = new SeedRun(simulation, seed, settings);
        final History history = begin.apply(run.cluster());
        final List<String> violations = new ArrayList<>();
        try {
            violations.addAll(history.run());
            run.finish();
        } catch (final AssertionError failure) {
            violations.add("Failure: " + failure.getMessage());
        }
        return new Outcome(seed, violations, history.counts(), history.failOversNs());
    }
}
