/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import io.totemic.benchmarks.compare.RunResult.Planned;
import io.totemic.systemtests.harness.Report;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Brings up all rings of a setting at once, warms them up, and makes the runs in turn. */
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

    /** All runs in their order: by setting, then round by round and case by case, the contenders in turn. */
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
    List<RunResult> run(final List<Planned> plan) throws InterruptedException {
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
            throws InterruptedException {
        final Map<Contender, RingUnderTest> rings = new EnumMap<>(Contender.class);
        try {
            for (final Contender contender :
                    runs.stream().map(Planned::contender).collect(Collectors.toCollection(LinkedHashSet::new))) {
                attempt(contender, rings, () -> {
                    final RingUnderTest ring = new RingUnderTest(contender, setting, options.ringOptions(), lines);
                    rings.put(contender, ring);
                    report.say("%s: %s is up", setting, contender.label());
                });
            }
            for (final RingUnderTest ring : List.copyOf(rings.values())) {
                attempt(ring.contender(), rings, () -> warmUp(ring, runs));
            }
            for (final Planned run : runs) {
                final RingUnderTest ring = rings.get(run.contender());
                if (ring != null) {
                    attempt(run.contender(), rings, () -> make(run, ring, file));
                }
            }
        } finally {
            rings.values().forEach(RingUnderTest::close);
        }
    }

    /** Something that may fail. */
    @FunctionalInterface
    private interface Step {
        void run() throws InterruptedException;
    }

    /** Continues without a ring that fails: the others are worth measuring. */
    private void attempt(final Contender contender, final Map<Contender, RingUnderTest> rings, final Step step)
            throws InterruptedException {
        try {
            step.run();
        } catch (final ScenarioFailure failure) {
            report.say("%s is not measured any further in this setting: %s", contender.label(), failure.getMessage());
            final RingUnderTest ring = rings.remove(contender);
            if (ring != null) {
                ring.close();
            }
        }
    }

    private void make(final Planned run, final RingUnderTest ring, final ResultFile file) throws InterruptedException {
        ring.settle();
        final RunResult result = new Measurement(ring, seconds, false).run(run);
        results.add(result);
        file.append(result);
        report.say(
                "%s, round %d, %s, %s: %.0f messages/s, p50 %.0f us, p99 %.0f us %s",
                run.setting(),
                run.round(),
                run.measured(),
                result.system(),
                result.messagesPerSecond(),
                result.due().p50(),
                result.due().p99(),
                result.note());
    }

    /** Load of every case, so long in all that a JVM has compiled what it will run. */
    private void warmUp(final RingUnderTest ring, final List<Planned> runs) throws InterruptedException {
        final Set<MeasuredCase> cases = runs.stream()
                .filter(run -> run.contender() == ring.contender())
                .map(Planned::measured)
                .map(measured -> measured.kind().isLatency()
                        ? measured
                        : new MeasuredCase(
                                measured.kind(),
                                measured.bytes(),
                                ring.setting().nodes()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        final double wanted = ring.contender().isJvm() ? options.warmUpSeconds() : Math.min(1, options.warmUpSeconds());
        final long beganNs = System.nanoTime();
        do {
            for (final MeasuredCase measured : cases) {
                new Measurement(ring, Math.max(0.5, wanted / cases.size()), false).run(measured);
            }
        } while ((System.nanoTime() - beganNs) / 1e9 < wanted);
    }
}
