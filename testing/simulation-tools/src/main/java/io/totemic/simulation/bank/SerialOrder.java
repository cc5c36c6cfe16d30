/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.bank;

import io.totemic.replicated.Place;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Checks strict serialisability. It searches for one order of the runs in which each read, page and count has its
 * recorded result, and in which a run that was answered precedes all that were called later.
 *
 * <p>Writers must also follow the places of their commits. That only narrows the search, so a wrong place cannot make
 * it accept a wrong history. It tries all orders of the writers that share a place, and puts each reader at the first
 * moment that fits.
 */
final class SerialOrder {

    /** The beginning of an order: which runs it has, and the entries after them. */
    private record Prefix(BitSet placed, SortedMap<String, Object> entries) {
        /** A reader that has its place can only help. */
        boolean isBehind(final Prefix other) {
            return placed.cardinality() < other.placed.cardinality()
                    && placed.stream().allMatch(other.placed::get)
                    && entries.equals(other.entries);
        }
    }

    private final String check;
    private final List<Run> runs;
    private final Map<Run, Place> commits;
    private final Map<Run, Integer> predecessors = new HashMap<>();

    /**
     * @param check begins the message of a violation
     * @param runs all that count, readers and writers
     * @param commits the place of each run whose writes were made
     * @param sequence some of the writers, in an order that they must keep
     */
    SerialOrder(final String check, final List<Run> runs, final Map<Run, Place> commits, final List<Run> sequence) {
        this.check = check;
        this.runs = runs.stream()
                .sorted(Comparator.comparingLong(run -> run.call.called))
                .toList();
        this.commits = commits;
        for (int i = 1; i < sequence.size(); i++) {
            predecessors.put(sequence.get(i), this.runs.indexOf(sequence.get(i - 1)));
        }
    }

    /**
     * Returns the entries that are possible after each commit, and under {@link Place#NONE} those at the beginning.
     *
     * @throws Violation if there is no order
     */
    NavigableMap<Place, List<SortedMap<String, Object>>> search(final List<SortedMap<String, Object>> initial) {
        final NavigableMap<Place, List<SortedMap<String, Object>>> moments = new TreeMap<>(Map.of(Place.NONE, initial));
        List<Prefix> prefixes = initial.stream()
                .map(entries -> withReaders(new BitSet(), entries))
                .toList();
        for (final Place place : commits.values().stream().sorted().toList()) {
            prefixes = extend(prefixes, place);
            moments.put(place, prefixes.stream().map(Prefix::entries).distinct().toList());
        }
        final Prefix longest = longestOf(prefixes);
        Violation.unless(longest.placed.cardinality() == runs.size(), () -> explain(longest, null));
        return moments;
    }

    private List<Prefix> extend(final List<Prefix> prefixes, final Place place) {
        final Set<Prefix> longer = new LinkedHashSet<>();
        for (final Prefix prefix : prefixes) {
            for (final int next : nextOf(prefix.placed)) {
                final Run run = runs.get(next);
                if (place.equals(commits.get(run)) && isInSequence(run, prefix) && fits(run, prefix.entries)) {
                    final BitSet placed = (BitSet) prefix.placed.clone();
                    placed.set(next);
                    longer.add(withReaders(placed, run.applyTo(prefix.entries)));
                }
            }
        }
        Violation.unless(!longer.isEmpty(), () -> explain(longestOf(prefixes), place));
        return longer.stream()
                .filter(prefix -> longer.stream().noneMatch(prefix::isBehind))
                .toList();
    }

    private boolean isInSequence(final Run run, final Prefix prefix) {
        return !predecessors.containsKey(run) || prefix.placed.get(predecessors.get(run));
    }

    private static boolean fits(final Run run, final SortedMap<String, Object> entries) {
        return run.misfitOn(entries, List.of()).isEmpty();
    }

    private Prefix withReaders(final BitSet placed, final SortedMap<String, Object> entries) {
        int before;
        do {
            before = placed.cardinality();
            nextOf(placed).stream()
                    .filter(next -> !commits.containsKey(runs.get(next)) && fits(runs.get(next), entries))
                    .forEach(placed::set);
        } while (placed.cardinality() > before);
        return new Prefix(placed, entries);
    }

    /** The runs that real time allows next: those that were called before any of the remaining ones was answered. */
    private List<Integer> nextOf(final BitSet placed) {
        final List<Integer> next = new ArrayList<>();
        long firstAnswer = Call.NEVER;
        for (int i = placed.nextClearBit(0);
                i < runs.size() && runs.get(i).call.called < firstAnswer;
                i = placed.nextClearBit(i + 1)) {
            next.add(i);
            firstAnswer = Math.min(firstAnswer, runs.get(i).call.over());
        }
        return next;
    }

    private static Prefix longestOf(final List<Prefix> prefixes) {
        return Collections.max(prefixes, Comparator.comparingInt(prefix -> prefix.placed.cardinality()));
    }

    /** {@code place} is null if only readers remain. */
    private String explain(final Prefix prefix, final Place place) {
        final List<Run> remaining = IntStream.range(0, runs.size())
                .filter(i -> !prefix.placed.get(i))
                .mapToObj(runs::get)
                .toList();
        final Run first = Collections.min(remaining, Comparator.comparingLong(run -> run.call.over()));
        final Run stuck = remaining.stream()
                .filter(run -> place != null && place.equals(commits.get(run)) && run.call.called < first.call.over())
                .findFirst()
                .orElse(first);
        final String why;
        if (!commits.containsKey(stuck)) {
            why = "fits no moment between its call and its answer; in the last one it "
                    + stuck.misfitOn(prefix.entries, List.of()).orElseThrow();
        } else if (!commits.get(stuck).equals(place)) {
            why = "was answered before a call that is committed earlier, at " + place;
        } else if (!isInSequence(stuck, prefix)) {
            why = "cannot follow " + runs.get(predecessors.get(stuck));
        } else {
            why = "is committed at " + place + ", but "
                    + stuck.misfitOn(prefix.entries, List.of()).orElseThrow();
        }
        return check + ": " + stuck + " " + why;
    }
}
