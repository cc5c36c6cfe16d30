/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.annotation.InternalApi;
import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.DrivenSimulation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The runs of one test, for any test runner: the first seed twice, then the others, until one fails. */
@InternalApi
public final class SeedSeries implements AutoCloseable {

    /** Runs the whole test once more, on another cluster. */
    public interface Repetition {
        void run(SimulatedCluster cluster) throws Throwable;
    }

    /** A test runner that can repeat a test. */
    public interface Runner {
        /** Sets the test up, passes its method to {@link SeedRun#repeat}, and cleans up. */
        void repeat(SeedRun run) throws Throwable;

        /** Why the test cannot be repeated, with the remedy. */
        default Optional<String> obstacle() {
            return Optional.empty();
        }
    }

    /** By these, JUnit and ScalaTest end a test that has neither passed nor failed. */
    private static final Set<String> ABORTS = Set.of(
            "org.opentest4j.TestAbortedException",
            "org.junit.AssumptionViolatedException",
            "org.scalatest.exceptions.TestCanceledException",
            "org.scalatest.exceptions.TestPendingException",
            "scala.util.control.ControlThrowable");

    private final String test;
    private final ClusterSettings settings;
    private final DrivenSimulation simulation = DrivenSimulation.forUsers();
    private final Map<String, Boolean> reached = new LinkedHashMap<>();
    private SeedRun first;
    private int begun;

    /** {@code test} names the files of a failure. */
    public SeedSeries(final String test, final ClusterSettings settings) {
        this.test = test;
        this.settings = settings;
    }

    /** Ends the previous run and begins the next. */
    public SeedRun begin(final long seed) {
        final SeedRun run = new SeedRun(simulation, seed, settings);
        if (++begun <= 2) {
            run.recordSteps();
        }
        return run;
    }

    /** Checks a run whose test method has returned. */
    public void finish(final SeedRun run) {
        run.finish();
        run.cluster()
                .anyUserCode()
                .ifPresent(code -> code.conditions()
                        .reached()
                        .forEach((goal, isReached) -> reached.merge(goal, isReached, Boolean::logicalOr)));
        if (begun == 1) {
            first = run;
            first.endTimeline();
        } else if (begun == 2 && first != null) {
            run.requireSameAs(first);
            first = null;
        }
    }

    /** Called when nothing uses the cluster of the current run any more. */
    public void endRun() {
        simulation.endThreads();
    }

    /**
     * Called when all seeds have passed. A single seed that is replayed need not reach everything.
     *
     * @throws SimulationFailure if no seed has reached a situation that some seed must reach
     */
    public void requireReached() {
        final List<String> missed =
                reached.keySet().stream().filter(goal -> !reached.get(goal)).toList();
        if (!missed.isEmpty() && Long.getLong(Seeds.PROPERTY) == null) {
            throw new SimulationFailure(
                    "no seed has reached "
                            + missed.stream().collect(Collectors.joining("\", \"", "\"", "\""))
                            + ". Use more seeds, other faults or a longer run",
                    null);
        }
    }

    /** Whether the test runner must get this exception as it is. */
    public static boolean isAbort(final Throwable thrown) {
        for (Class<?> type = thrown.getClass(); type != null; type = type.getSuperclass()) {
            if (ABORTS.contains(type.getName())) {
                return true;
            }
        }
        return thrown instanceof OutOfMemoryError;
    }

    /** The failure to throw in place of what a run has thrown. Repeats the test to find the faults that matter. */
    public SimulationFailure explain(final SeedRun run, final Throwable thrown, final Repetition repetition) {
        final SimulationFailure failure = run.fail(thrown);
        endRun();
        explain(run, other -> other.repeat(() -> repetition.run(other.cluster())));
        return failure;
    }

    /** Adds the faults that matter and the files to the message of what {@link SeedRun#fail} has returned. */
    public void explain(final SeedRun run, final Runner runner) {
        final FailedRun failed = run.failed().orElseThrow();
        if (run.cluster().anyUserCode().isPresent()) {
            final Explanation explanation = new Explanation(test, settings, runner, failed);
            final boolean hasPassedBefore = begun == 2 && first != null;
            failed.failure().explain(hasPassedBefore ? explanation.ofSecondRun() : explanation.withFewestFaults());
        }
    }

    @Override
    public void close() {
        simulation.close();
    }
}
