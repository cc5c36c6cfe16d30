/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import io.totemic.benchmarks.compare.RunResult.Planned;
import io.totemic.benchmarks.turns.Network;
import io.totemic.benchmarks.turns.Samples;
import io.totemic.benchmarks.turns.Timing;
import io.totemic.systemtests.harness.Report;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The turns of the groups in {@code bench all}, for runs of the caller's choice. A later call can resume them. */
final class Comparison {

    private final LabOptions options;
    private final Contender.Lines lines;
    private final double seconds;
    private final Report report;
    private final List<RunResult> results = new ArrayList<>();

    /** With throughput measured for {@code seconds}. */
    Comparison(final LabOptions options, final Contender.Lines lines, final double seconds, final Report report) {
        this.options = options;
        this.lines = lines;
        this.seconds = seconds;
        this.report = report;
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
        file.read().stream().filter(result -> plan.contains(result.planned())).forEach(results::add);
        final List<Planned> remaining = remaining(plan, results);
        report.say("%d runs, %d of them finished before", plan.size(), results.size());
        final Map<Setting, List<Planned>> bySetting = remaining.stream()
                .collect(Collectors.groupingBy(Planned::setting, java.util.LinkedHashMap::new, Collectors.toList()));
        for (final Map.Entry<Setting, List<Planned>> each : bySetting.entrySet()) {
            runSetting(each.getKey(), each.getValue(), file);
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
        final List<MeasuredCase> cases =
                runs.stream().map(Planned::measured).distinct().toList();
        final Timing timing = new Timing(options.warmUpSeconds(), seconds);
        final var plan = new GroupEntrant.Plan(Network.DIRECT, setting, cases, false, timing, report);
        final List<GroupEntrant> entrants = new ArrayList<>();
        for (final Contender each :
                runs.stream().map(Planned::contender).distinct().toList()) {
            final GroupEntrant entrant = new GroupEntrant(
                    each.label(), each, plan, hosts -> each.cluster(hosts, setting, options.ringOptions(), lines));
            entrants.add(entrant.making(runs::contains, result -> {
                results.add(result);
                file.append(result);
            }));
        }
        try {
            Samples.take(entrants, runs.get(runs.size() - 1).round(), Writer.nullWriter(), report);
        } catch (final ScenarioFailure failure) {
            report.say("%s is not measured any further: %s", setting, failure.getMessage());
        }
    }
}
