/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import io.totemic.benchmarks.compare.RunResult.Planned;
import io.totemic.benchmarks.turns.Entrants;
import io.totemic.benchmarks.turns.Network;
import io.totemic.benchmarks.turns.Pairs;
import io.totemic.benchmarks.turns.Samples;
import io.totemic.benchmarks.turns.Turns;
import io.totemic.systemtests.harness.Report;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The turns of the groups in {@code bench all}, for runs of the caller's choice. A later call can resume them. */
final class Comparison {

    private final LabOptions options;
    private final Contender.Lines lines;
    private final double seconds;
    private final Report report;
    private final List<RunResult> results = new ArrayList<>();

    /** With turns of {@code seconds}. */
    Comparison(final LabOptions options, final Contender.Lines lines, final double seconds, final Report report) {
        this.options = options;
        this.lines = new Contender.Lines(patient(lines.totemic()), patient(lines.corosync()));
        this.seconds = seconds;
        this.report = report;
    }

    /** An idle ring must outlast a turn of Corosync, whose real-time priority can keep it from the cores. */
    private static List<String> patient(final List<String> lines) {
        final boolean hasToken = lines.stream().anyMatch(line -> line.strip().startsWith("token:"));
        return hasToken
                ? lines
                : Stream.concat(Setting.DEFAULT_TOKEN.stream(), lines.stream()).toList();
    }

    /** All runs, sorted by setting, round and case. */
    static List<Planned> plan(
            final List<Setting> settings,
            final int rounds,
            final Function<Setting, List<MeasuredCase>> cases,
            final List<Contender> contenders) {
        final List<Planned> runs = new ArrayList<>();
        for (final Setting setting : settings) {
            for (int round = 1; round <= rounds; round++) {
                for (final MeasuredCase measured : cases.apply(setting)) {
                    for (final Contender contender : contenders) {
                        if (contender.supports(setting)) {
                            runs.add(new Planned(setting, round, measured, contender));
                        }
                    }
                }
            }
        }
        return runs;
    }

    /** Runs of the plan that are not among the finished ones. */
    static List<Planned> remaining(final List<Planned> plan, final Collection<RunResult> finished) {
        final Set<Planned> done = new HashSet<>();
        finished.forEach(result -> done.add(result.planned()));
        return plan.stream().filter(run -> !done.contains(run)).toList();
    }

    /** Makes what remains of the plan, and claims that all was measured, and one order in Totemic. */
    List<RunResult> run(final List<Planned> plan) throws IOException, InterruptedException {
        final ResultFile file = new ResultFile(options.results());
        file.read().stream().filter(result -> plan.contains(result.planned())).forEach(this::keep);
        final List<Planned> remaining = remaining(plan, results);
        report.say("%d runs, %d of them finished before", plan.size(), plan.size() - remaining.size());
        for (final Setting setting : distinct(remaining, Planned::setting)) {
            runSetting(
                    setting,
                    plan.stream().filter(run -> run.setting().equals(setting)).toList(),
                    file);
        }
        final int missing = remaining(plan, results).size();
        report.claim(missing == 0, "all runs were made, but for %d", missing);
        final List<Planned> wrong = results.stream()
                .filter(result -> result.planned().contender().isTotemic() && !result.isOneOrder())
                .map(RunResult::planned)
                .toList();
        report.claim(wrong.isEmpty(), "one order and nothing missing in each run of Totemic%s", wrong);
        return results;
    }

    private void runSetting(final Setting setting, final List<Planned> runs, final ResultFile file)
            throws IOException, InterruptedException {
        final var plan = new GroupEntrant.Plan(Network.DIRECT, setting, report);
        final List<Planned> due = remaining(runs, results);
        try (Entrants entrants = new Entrants()) {
            final List<GroupEntrant> all = new ArrayList<>();
            for (final Contender each : distinct(runs, Planned::contender)) {
                all.add(entrants.start(new GroupEntrant(
                        each.label(),
                        each,
                        plan,
                        hosts -> each.cluster(hosts, setting, options.ringOptions(), lines))));
            }
            for (final MeasuredCase measured : distinct(due, Planned::measured)) {
                // A round that lacks any run is repeated as a whole, since the turns of a pair must be adjacent.
                final List<Integer> rounds = distinct(
                        due.stream()
                                .filter(run -> run.measured().equals(measured))
                                .toList(),
                        Planned::round);
                final Turns turns = new Turns(rounds.size(), seconds, options.warmUpSeconds(), report);
                for (final RunResult result : numbered(GroupEntrant.compare(turns, all, measured), rounds)) {
                    keep(result);
                    file.append(result);
                }
            }
        } catch (final ScenarioFailure failure) {
            report.say("%s is not measured any further: %s", setting, failure.getMessage());
        }
    }

    private static List<RunResult> numbered(final Samples<RunResult> samples, final List<Integer> rounds) {
        final List<RunResult> all = new ArrayList<>();
        for (int i = 0; i < rounds.size(); i++) {
            if (samples.pairs().isEmpty()) {
                all.add(samples.ours().get(i).inRound(rounds.get(i), null));
            }
            for (final Pairs<RunResult> pairs : samples.pairs()) {
                final RunResult ours = pairs.ours().get(i);
                all.add(ours.inRound(rounds.get(i), pairs.peer()));
                all.add(pairs.theirs().get(i).inRound(rounds.get(i), ours.system()));
            }
        }
        return all;
    }

    /** A repeated turn replaces the earlier one, unless that has shown a fault. */
    private void keep(final RunResult result) {
        results.removeIf(earlier -> earlier.isOneOrder()
                && earlier.round() == result.round()
                && Objects.equals(earlier.rival(), result.rival())
                && earlier.planned().equals(result.planned()));
        results.add(result);
    }

    private static <T> List<T> distinct(final List<Planned> runs, final Function<Planned, T> part) {
        return runs.stream().map(part).distinct().toList();
    }
}
