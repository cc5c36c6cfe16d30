/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.check;

import io.totemic.membership.core.MembershipInput;
import io.totemic.membership.core.MembershipStep;
import io.totemic.protocol.GatherReason;
import io.totemic.protocol.StateName;
import java.util.Collections;
import java.util.Comparator;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How often each cell of the transition table of the membership protocol was used: by state, input and outcome.
 *
 * <p>Not thread-safe.
 */
public final class MembershipCoverage {

    /**
     * One cell of the table: what an input leads to in a state. {@code before} is null at the start of a node,
     * {@code reason} unless the outcome is GATHER.
     */
    public record Cell(StateName before, MembershipInput input, MembershipStep.Outcome outcome, GatherReason reason)
            implements Comparable<Cell> {

        private static final Comparator<Cell> ORDER = Comparator.comparing(
                        Cell::before, Comparator.nullsFirst(Comparator.<StateName>naturalOrder()))
                .thenComparing(Cell::input)
                .thenComparing(Cell::outcome)
                .thenComparing(Cell::reason, Comparator.nullsFirst(Comparator.<GatherReason>naturalOrder()));

        @Override
        public int compareTo(final Cell other) {
            return ORDER.compare(this, other);
        }

        @Override
        public String toString() {
            final String to = outcome.name().toLowerCase(Locale.ROOT).replace('_', ' ');
            return (before == null ? "(start)" : before.name()) + " "
                    + input.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " -> "
                    + (reason == null ? to : to + " " + reason.number());
        }
    }

    private final SortedMap<Cell, Long> counts = new TreeMap<>();

    /** Counts one use of a cell. */
    public void count(final MembershipStep step) {
        counts.merge(new Cell(step.before(), step.input(), step.outcome(), step.reason()), 1L, Long::sum);
    }

    /** How often a cell was used. */
    public long countOf(final Cell cell) {
        return counts.getOrDefault(cell, 0L);
    }

    /** Adds the counts of another instance. */
    public void add(final MembershipCoverage other) {
        other.counts.forEach((cell, count) -> counts.merge(cell, count, Long::sum));
    }

    /** All cells that were used, in the order of states and inputs, with their counts. */
    public SortedMap<Cell, Long> used() {
        return Collections.unmodifiableSortedMap(counts);
    }
}
