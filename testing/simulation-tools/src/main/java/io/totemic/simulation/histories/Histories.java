/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/** Runs histories of one kind, one seed after another, on the thread of the caller. */
public final class Histories {

    /**
     * The outcome of one seed.
     *
     * @param seed the seed
     * @param variation the settings of its cluster
     * @param violations each begins with the name of the check that found it, and a colon
     * @param counts statistics, by what was counted
     * @param failOversNs how long each fail-over took until the instance was running again
     */
    public record Outcome(
            long seed,
            Variation variation,
            List<String> violations,
            SortedMap<String, Long> counts,
            List<Long> failOversNs) {}

    private final HistoryKind kind;
    private final LongFunction<Variation> variationOf;

    /** Histories of this kind with {@link Variation#plain} settings on this number of nodes, 1 to 64. */
    public Histories(final HistoryKind kind, final int nodes) {
        this(kind, seed -> Variation.plain(nodes));
    }

    private Histories(final HistoryKind kind, final LongFunction<Variation> variationOf) {
        this.kind = kind;
        this.variationOf = variationOf;
    }

    /** Histories of this kind whose settings are drawn from each seed; the number of nodes too, unless it is given. */
    public static Histories drawn(final HistoryKind kind, final OptionalInt nodes) {
        return new Histories(kind, seed -> Variation.drawn(kind, seed, nodes));
    }

    /**
     * Runs {@code seeds} seeds from {@code from} on, as long as {@code goesOn} returns true for the outcome of each.
     */
    public void run(final long from, final int seeds, final Predicate<Outcome> goesOn) {
        try (HistoryRunner runner = new HistoryRunner()) {
            boolean isGoingOn = true;
            for (long seed = from; seed < from + seeds && isGoingOn; seed++) {
                isGoingOn = goesOn.test(runner.run(kind, seed, variationOf.apply(seed)));
            }
        }
    }
}
