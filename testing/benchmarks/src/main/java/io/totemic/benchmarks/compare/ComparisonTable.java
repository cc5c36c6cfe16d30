/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import io.totemic.benchmarks.harness.Median;
import io.totemic.benchmarks.harness.Table;
import io.totemic.benchmarks.turns.Figure;
import io.totemic.systemtests.harness.Ratios;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/** Medians of all rounds, by case and system, and the ratios of the first system to each other one. */
final class ComparisonTable {

    private final List<RunResult> results;
    private final Set<Contender> contenders = new TreeSet<>();

    /** Of these results. */
    ComparisonTable(final List<RunResult> results) {
        this.results = List.copyOf(results);
        results.forEach(result -> contenders.add(result.planned().contender()));
    }

    @Override
    public String toString() {
        final StringBuilder text = new StringBuilder();
        final Set<Setting> settings = new LinkedHashSet<>();
        results.forEach(result -> settings.add(result.planned().setting()));
        for (final Setting setting : settings) {
            final Predicate<RunResult> here =
                    result -> result.planned().setting().equals(setting);
            final Predicate<RunResult> isLatency = result -> result.kind().isLatency();
            add(
                    text,
                    setting + ": messages/s delivered to each node's application",
                    here.and(isLatency.negate()),
                    runs -> Median.of(runs, RunResult::messagesPerSecond).toString());
            add(
                    text,
                    setting + ": processor time of each node, % of a core",
                    here.and(isLatency.negate()),
                    runs -> processorTimes(runs, setting.nodes()));
            add(
                    text,
                    setting + ": p50 in us from when a send was due to its own delivery",
                    here.and(isLatency),
                    runs -> Median.of(runs, run -> run.due().p50()).toString());
            add(
                    text,
                    setting + ": p99 in us",
                    here.and(isLatency),
                    runs -> Median.of(runs, run -> run.due().p99()).toString());
            add(
                    text,
                    setting + ": p50 in us from the call of send",
                    here.and(isLatency),
                    runs -> Median.of(runs, run -> run.sent().p50()).toString());
            addRatios(text, setting + ": messages/s", here.and(isLatency.negate()), GroupEntrant.THOUSANDS);
            addRatios(text, setting + ": p50", here.and(isLatency), GroupEntrant.P50_MS);
            addRatios(text, setting + ": p99", here.and(isLatency), GroupEntrant.P99_MS);
        }
        for (final RunResult result : results) {
            if (!result.isOneOrder()) {
                text.append("not one order: ")
                        .append(result.planned())
                        .append(' ')
                        .append(result.note())
                        .append('\n');
            }
        }
        return text.toString();
    }

    private void addRatios(
            final StringBuilder text,
            final String title,
            final Predicate<RunResult> which,
            final Figure<RunResult> figure) {
        final List<RunResult> paired = results.stream()
                .filter(which)
                .filter(run -> run.rival() != null)
                .toList();
        if (!paired.isEmpty()) {
            final String first = paired.get(0).system();
            add(
                    text,
                    title + ", ratio of the pairs; above 1 favours " + first,
                    which.and(run -> first.equals(run.rival())),
                    runs -> ratios(runs, paired, figure));
        }
    }

    private static String ratios(
            final List<RunResult> ofPeer, final List<RunResult> all, final Figure<RunResult> figure) {
        final double[] ratios = ofPeer.stream()
                .flatMapToDouble(theirs -> all.stream()
                        .filter(ours -> arePair(ours, theirs))
                        .mapToDouble(ours -> figure.ratio(ours, theirs)))
                .toArray();
        return ratios.length == 0 ? "-" : Ratios.of(ratios).toString();
    }

    private static boolean arePair(final RunResult one, final RunResult other) {
        return one.round() == other.round()
                && one.system().equals(other.rival())
                && other.system().equals(one.rival())
                && one.planned().measured().equals(other.planned().measured());
    }

    private void add(
            final StringBuilder text,
            final String title,
            final Predicate<RunResult> which,
            final Function<List<RunResult>, String> cell) {
        final Set<MeasuredCase> cases = new LinkedHashSet<>();
        results.stream()
                .filter(which)
                .forEach(result -> cases.add(result.planned().measured()));
        if (cases.isEmpty()) {
            return;
        }
        final Table table = new Table();
        final List<String> head = new ArrayList<>(List.of(""));
        contenders.forEach(contender -> head.add(contender.label()));
        table.row(head);
        for (final MeasuredCase measured : cases) {
            final List<String> row = new ArrayList<>(List.of(measured.toString()));
            for (final Contender contender : contenders) {
                final List<RunResult> runs = results.stream()
                        .filter(which)
                        .filter(result -> result.planned().measured().equals(measured))
                        .filter(result -> result.planned().contender() == contender)
                        .toList();
                row.add(runs.isEmpty() ? "-" : cell.apply(runs));
            }
            table.row(row);
        }
        text.append('\n').append(title).append('\n').append(table);
    }

    private static String processorTimes(final List<RunResult> runs, final int nodes) {
        final List<String> all = new ArrayList<>();
        for (int node = 0; node < nodes; node++) {
            final int index = node;
            all.add(String.format(
                    Locale.ROOT,
                    "%.0f",
                    Median.of(runs, run -> run.cpuPercentOfNodes().get(index)).middle()));
        }
        return String.join("/", all);
    }
}
