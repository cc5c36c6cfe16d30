/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.DrivenSimulation;
import io.totemic.simulation.schedule.LinkConditions;
import io.totemic.simulation.schedule.Scenario;
import io.totemic.simulation.schedule.Schedule;
import io.totemic.simulation.shrink.FaultShrinker;
import io.totemic.simulation.shrink.Shrunk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds the fewest injected faults with which a test still fails in the same way, and tells the story of that run. If
 * state may have leaked from one run into the next, it tells the story of the original run.
 */
final class Explanation {

    /** The most runs that shrinking may take; 0 turns it off. */
    static final String PROPERTY = "totemic.shrink";

    private static final int RUNS = 150;

    /** In real time, and only if the property is not set. */
    private static final Duration SHRINKING_MAX = Duration.ofMinutes(1);

    private static final int STATEMENTS_SHOWN = 25;
    private static final int LINES_SHOWN = 6;

    private static final String LEAK = "state outlives a run, such as a static field, a PER_CLASS instance, a cached"
            + " Spring bean, a named in-memory database, or a variable that the lambda of Seeds.check captures. Create"
            + " or reset it in each run";

    /** The repetitions prove nothing. The message says why. */
    private static final class Unsound extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Unsound(final String reason) {
            super(reason);
        }
    }

    private final String test;
    private final ClusterSettings settings;
    private final SeedSeries.Runner runner;
    private final FailedRun original;
    private FailedRun smallest;
    private boolean isOutOfTime;

    Explanation(
            final String test, final ClusterSettings settings, final SeedSeries.Runner runner, final FailedRun failed) {
        this.test = test;
        this.settings = settings;
        this.runner = runner;
        original = failed;
        smallest = failed;
    }

    /** Of a seed that has passed its first run, so that no fault explains the failure. */
    String ofSecondRun() {
        final boolean hasSaidWhy = original.failure().getMessage().contains(" was run twice ");
        return (hasSaidWhy ? "" : "\nThis seed has passed its first run. Probably " + LEAK + ".\n") + files();
    }

    String withFewestFaults() {
        final int runs = Integer.getInteger(PROPERTY, RUNS);
        if (scenarios().isEmpty()
                || runs <= 0
                || !original.cluster().anyUserCode().orElseThrow().findings().isReplayable()) {
            return files();
        }
        if (isBeforeAnyFault()) {
            return "\nThe test has failed before the first fault of injectFaults.\n" + files();
        }
        try {
            return shrink(runs) + files();
        } catch (final Unsound unsound) {
            smallest = original;
            return "\nThe faults were not shrunk, because " + unsound.getMessage()
                    + ".\nThe files show the original run.\n" + files();
        }
    }

    private String files() {
        return new FailureFiles(test, smallest).write();
    }

    private boolean isBeforeAnyFault() {
        return original.cluster().faults().injections().stream()
                .allMatch(call -> call.scenario().network().equals(LinkConditions.CALM)
                        && call.scenario().schedule().steps().stream()
                                .allMatch(step -> call.beganNs() + step.atNs()
                                        > original.at().toNanos()));
    }

    private List<Scenario> scenarios() {
        return smallest.cluster().faults().injections().stream()
                .map(InjectedFaults.Injection::scenario)
                .toList();
    }

    private int faults() {
        return scenarios().stream()
                .mapToInt(each -> FaultShrinker.faultsOf(each).size())
                .sum();
    }

    private String shrink(final int runs) {
        runner.obstacle().ifPresent(obstacle -> {
            throw new Unsound(obstacle);
        });
        final int drawn = faults();
        System.out.println(test + ": seed " + original.cluster().seed() + " has failed; trying fewer faults");
        final long beganNs = System.nanoTime();
        requireRepeatable();
        int runsLeft = runs;
        for (int call = scenarios().size() - 1;
                call >= 0 && runsLeft > 0 && !isOutOfTime;
                call = Math.min(call, scenarios().size()) - 1) {
            runsLeft -= shrinkCall(call, runsLeft, beganNs);
        }
        // State that builds up from run to run may have made one of the last repetitions fail.
        requireNeedOfFaults();
        requireRepeatable();
        return describe(drawn, runsLeft > 0 && !isOutOfTime);
    }

    /** Returns the number of runs that it has taken. */
    private int shrinkCall(final int call, final int runs, final long beganNs) {
        final List<Scenario> others = scenarios();
        final Scenario failing = others.get(call).withSeed(smallest.cluster().seed());
        final Shrunk shrunk = FaultShrinker.shrink(
                failing,
                candidate -> {
                    final List<Scenario> all = new ArrayList<>(others);
                    all.set(call, candidate);
                    final boolean fails = candidate.equals(failing) || isKept(candidate.seed(), all, beganNs);
                    return fails ? List.of("the same:") : List.of();
                },
                runs);
        return shrunk.runs();
    }

    private boolean isKept(final long seed, final List<Scenario> scenarios, final long beganNs) {
        isOutOfTime = System.getProperty(PROPERTY) == null && System.nanoTime() - beganNs > SHRINKING_MAX.toNanos();
        final Optional<FailedRun> failed = isOutOfTime ? Optional.empty() : failureOfSameKind(seed, scenarios);
        failed.ifPresent(same -> smallest = same);
        if (failed.isPresent() && faults() == 0) {
            requireNeedOfFaults();
        }
        return failed.isPresent();
    }

    private void requireRepeatable() {
        final Optional<FailedRun> again = repeat(smallest.cluster().seed(), scenarios());
        if (again.filter(smallest::isRepeatedBy).isEmpty()) {
            throw new Unsound("the test " + (again.isEmpty() ? "passed" : "failed differently")
                    + " when it was repeated with the same faults. Probably " + LEAK);
        }
    }

    /** Once a run has left its damage behind, a test may fail at the same line for ever. That looks like any bug. */
    private void requireNeedOfFaults() {
        final List<Scenario> calm = scenarios().stream()
                .map(each -> new Scenario(
                        each.seed(),
                        each.nodes(),
                        each.durationNs(),
                        LinkConditions.CALM,
                        each.totem(),
                        each.initialSeq(),
                        new Schedule(List.of())))
                .toList();
        if (failureOfSameKind(smallest.cluster().seed(), calm).isPresent()) {
            throw new Unsound("a repetition without them failed too. If the test also fails when you remove"
                    + " injectFaults, the bug needs no fault. Otherwise " + LEAK);
        }
    }

    private Optional<FailedRun> failureOfSameKind(final long seed, final List<Scenario> scenarios) {
        return repeat(seed, scenarios).filter(failed -> failed.kind().equals(original.kind()));
    }

    private Optional<FailedRun> repeat(final long seed, final List<Scenario> scenarios) {
        try (DrivenSimulation simulation = DrivenSimulation.forUsers()) {
            final SeedRun run = new SeedRun(simulation, seed, settings);
            run.cluster().faults().replay(scenarios);
            try {
                runner.repeat(run);
            } catch (final Throwable thrown) {
                if (!run.hasEnded()) {
                    throw new Unsound("the test could not be set up again: " + thrown);
                }
            }
            return run.failed();
        }
    }

    private String describe(final int drawn, final boolean isMinimal) {
        final SimulatedCluster cluster = smallest.cluster();
        final StringBuilder text =
                new StringBuilder("\nWith seed " + cluster.seed() + ", the test fails in the same way with ");
        text.append(drawn == 1 ? "its only fault" : faults() + " of its " + drawn + " faults");
        if (!isMinimal) {
            text.append(" (-D" + PROPERTY + "=" + 2 * Integer.getInteger(PROPERTY, RUNS) + " may find fewer)");
        }
        text.append(".\n");
        final List<InjectedFaults.Injection> injections = cluster.faults().injections();
        for (int call = 0; call < injections.size(); call++) {
            final List<String> statements = injections.get(call).statements(cluster.all());
            text.append("In place of ")
                    .append(injections.size() == 1 ? "" : "call " + (call + 1) + " of ")
                    .append("injectFaults:\n");
            text.append(statements.stream()
                    .limit(STATEMENTS_SHOWN)
                    .map(line -> "    " + line + "\n")
                    .collect(Collectors.joining()));
            text.append(statements.size() > STATEMENTS_SHOWN ? "    // The timeline's file has the rest.\n" : "");
        }
        text.append("The files show that run. It fails after ")
                .append(SimulatedCluster.seconds(smallest.at().toNanos()))
                .append(":\n");
        smallest.what().stream().limit(LINES_SHOWN).forEach(line -> text.append("    " + line + "\n"));
        return text.toString();
    }
}
