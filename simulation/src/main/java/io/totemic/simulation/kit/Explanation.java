/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.DrivenSimulation;
import io.totemic.simulation.schedule.Scenario;
import io.totemic.simulation.shrink.FaultShrinker;
import io.totemic.simulation.shrink.Shrunk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the fewest injected faults with which a test still fails in the same way, and tells the story of that run. */
final class Explanation {

    /** The most runs that shrinking may take; 0 turns it off. */
    static final String PROPERTY = "totemic.shrink";

    private static final int RUNS = 150;

    /** In real time, and only if the property is not set. */
    private static final Duration SHRINKING_MAX = Duration.ofMinutes(1);

    private static final int STATEMENTS_SHOWN = 25;
    private static final int LINES_SHOWN = 6;

    private record Failed(SeedRun run, Throwable thrown) {}

    private final String test;
    private final ClusterSettings settings;
    private final SeedSeries.Repetition repetition;
    private Failed smallest;
    private boolean isOutOfTime;

    Explanation(final String test, final ClusterSettings settings, final SeedSeries.Repetition repetition) {
        this.test = test;
        this.settings = settings;
        this.repetition = repetition;
    }

    String of(final SeedRun run, final Throwable thrown) {
        smallest = new Failed(run, thrown);
        final boolean isReplayable =
                run.cluster().anyUserCode().orElseThrow().findings().isReplayable();
        final int runs = Integer.getInteger(PROPERTY, RUNS);
        final String faults = scenarios().isEmpty() || runs <= 0 || !isReplayable ? "" : shrink(runs);
        return faults + files().write();
    }

    private FailureFiles files() {
        return new FailureFiles(test, smallest.run.cluster(), smallest.run.failure(smallest.thrown));
    }

    private List<Scenario> scenarios() {
        return smallest.run.cluster().faults().injections().stream()
                .map(InjectedFaults.Injection::scenario)
                .toList();
    }

    private int faults() {
        return scenarios().stream()
                .mapToInt(each -> FaultShrinker.faultsOf(each).size())
                .sum();
    }

    private String shrink(final int runs) {
        final int drawn = faults();
        final String kind = kindOf(smallest.thrown);
        System.out.println(test + ": seed " + smallest.run.cluster().seed() + " has failed; trying fewer faults");
        final long beganNs = System.nanoTime();
        int runsLeft = runs;
        for (int call = scenarios().size() - 1;
                call >= 0 && runsLeft > 0 && !isOutOfTime;
                call = Math.min(call, scenarios().size()) - 1) {
            final List<Scenario> others = scenarios();
            final int shrunkCall = call;
            final Scenario failing =
                    others.get(call).withSeed(smallest.run.cluster().seed());
            try {
                final Shrunk shrunk = FaultShrinker.shrink(
                        failing,
                        candidate -> {
                            if (isOutOfTime) {
                                return List.of();
                            }
                            final List<Scenario> all = new ArrayList<>(others);
                            all.set(shrunkCall, candidate);
                            final Optional<Failed> failed = repeat(candidate.seed(), all)
                                    .filter(other -> kindOf(other.thrown).equals(kind));
                            failed.ifPresent(same -> smallest = same);
                            isOutOfTime = System.getProperty(PROPERTY) == null
                                    && System.nanoTime() - beganNs > SHRINKING_MAX.toNanos();
                            return failed.isPresent() ? List.of("the same:") : List.of();
                        },
                        runsLeft);
                runsLeft -= shrunk.runs();
            } catch (final IllegalArgumentException passed) {
                return "\nThe faults were not shrunk, because the test did not fail in the same way when it was"
                        + " repeated. Does it keep state from one run to the next?\n";
            }
        }
        return describe(drawn, runsLeft > 0 && !isOutOfTime);
    }

    private Optional<Failed> repeat(final long seed, final List<Scenario> scenarios) {
        try (DrivenSimulation simulation = DrivenSimulation.forUsers()) {
            final SeedRun run = new SeedRun(simulation, seed, settings);
            run.cluster().faults().replay(scenarios);
            try {
                run.inVirtualTime(() -> {
                    repetition.run(run.cluster());
                    run.finish();
                });
                return Optional.empty();
            } catch (final Throwable thrown) {
                // Ending the run lets its threads print and throw, which is no part of the story.
                run.cluster().anyUserCode().orElseThrow().log().close();
                return Optional.of(new Failed(run, thrown));
            }
        }
    }

    /** Failures are of one kind if the same line has thrown the same class, or if the kit has found the same. */
    private static String kindOf(final Throwable thrown) {
        Throwable cause = thrown;
        while (cause instanceof SimulationFailure && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof SimulationFailure) {
            return cause.getMessage().lines().findFirst().orElse("").replaceAll("\\d+| after a step of .*|: .*", "");
        }
        return cause.getClass().getName()
                + Arrays.stream(cause.getStackTrace())
                        .takeWhile(frame -> !frame.getClassName().startsWith("io.totemic.simulation.kit.Seed")
                                && !frame.getClassName().contains(".reflect."))
                        .filter(frame -> frame.getModuleName() == null
                                && !frame.getClassName().matches("(org\\.(assertj|junit|scalatest)|scala)\\..*"))
                        .findFirst()
                        .map(StackTraceElement::toString)
                        .orElse("");
    }

    private String describe(final int drawn, final boolean isMinimal) {
        final SimulatedCluster cluster = smallest.run.cluster();
        final StringBuilder text =
                new StringBuilder("\nWith seed " + cluster.seed() + ", the test fails in the same way with ");
        text.append(faults() == 0 ? "none" : faults())
                .append(" of its ")
                .append(drawn)
                .append(" faults");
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
                .append(SimulatedCluster.seconds(cluster.now().toNanos()))
                .append(":\n");
        files().what().stream().limit(LINES_SHOWN).forEach(line -> text.append("    " + line + "\n"));
        return text.toString();
    }
}
