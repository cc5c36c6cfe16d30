/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.annotation.InternalApi;
import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.DrivenSimulation;
import io.totemic.simulation.user.RunLog;
import io.totemic.simulation.user.StepLog;
import io.totemic.simulation.user.UserCode;
import java.util.List;
import java.util.Optional;

/** One run of a test with one seed. Used by test runners; tests see only the cluster. */
@InternalApi
public final class SeedRun {

    /** A method of a test. */
    public interface Part {
        void run() throws Throwable;
    }

    private final long seed;
    private final SimulatedCluster cluster;
    private Optional<StepLog> steps = Optional.empty();
    private String hash;
    private boolean hasEnded;
    private FailedRun failed;

    /** Begins a run with this seed. */
    public SeedRun(final DrivenSimulation simulation, final long seed, final ClusterSettings settings) {
        this.seed = seed;
        cluster = new SimulatedCluster(simulation.begin(seed, settings), seed, settings.nodes());
    }

    /** The cluster to pass to the test. */
    public SimulatedCluster cluster() {
        return cluster;
    }

    /** Runs a method of the test with virtual clocks. The test runner around it needs real ones. */
    public void inVirtualTime(final Part part) throws Throwable {
        cluster.anyUserCode().ifPresent(UserCode::enter);
        try {
            part.run();
        } finally {
            cluster.anyUserCode().ifPresent(UserCode::exit);
        }
    }

    void recordSteps() {
        steps = cluster.anyUserCode().map(UserCode::recordSteps);
    }

    /** Runs the checkers. To be called when the test method has returned. Returns the hash of the run. */
    public String finish() {
        cluster.check();
        hash = cluster.hash();
        cluster.checkWaits();
        return hash;
    }

    /**
     * The failure to throw in place of what the test or {@link #finish} threw. It names the seed and how to replay it.
     */
    public SimulationFailure failure(final Throwable thrown) {
        final String what = "seed " + seed + " failed; replay with -D" + Seeds.PROPERTY + "=" + seed + "\n";
        return thrown instanceof SimulationFailure received
                ? new SimulationFailure(what + received.getMessage(), received)
                : new SimulationFailure(
                        what + cluster.failure(thrown.toString(), null).getMessage(), thrown);
    }

    /** Notes that the run has failed at this moment, and returns its {@link #failure}. */
    public SimulationFailure fail(final Throwable thrown) {
        endTimeline();
        failed = new FailedRun(
                cluster,
                failure(thrown),
                FailureKind.of(thrown),
                cluster.now(),
                cluster.hash(),
                List.copyOf(cluster.applied()));
        return failed.failure();
    }

    /** Runs the test method and the checkers of a repetition. Notes what they throw, and throws it on. */
    public void repeat(final Part test) throws Throwable {
        try {
            inVirtualTime(() -> {
                test.run();
                finish();
            });
        } catch (final Throwable thrown) {
            fail(thrown);
            throw thrown;
        } finally {
            hasEnded = true;
        }
    }

    /** Whether {@link #repeat} has come to its end. */
    public boolean hasEnded() {
        return hasEnded;
    }

    /** Ends the threads of the run, before the test runner takes away what they use. */
    public void endThreads() {
        cluster.anyUserCode().ifPresent(UserCode::close);
    }

    /** Ending the run lets its threads print and throw, which is no part of the story. */
    void endTimeline() {
        cluster.anyUserCode().ifPresent(code -> code.log().close());
    }

    private List<RunLog.Line> timeline() {
        return cluster.anyUserCode().orElseThrow().log().lines();
    }

    Optional<FailedRun> failed() {
        return Optional.ofNullable(failed);
    }

    /**
     * Requires that this run was identical to an earlier one of its seed.
     *
     * @throws SimulationFailure if it was not
     */
    void requireSameAs(final SeedRun first) {
        if (!first.hash.equals(hash)) {
            throw new SimulationFailure(
                    "seed " + seed + " was run twice with different results, so a failure could not be replayed.\n"
                            + steps.map(second -> RunDifference.inTimelines(first.timeline(), timeline())
                                            + first.steps.orElseThrow().firstDifferenceTo(second) + "\n")
                                    .orElse("Without the agent, the system clock and random numbers differ too.\n")
                            + "Usual causes: static or shared state that outlives a run; iteration over a HashMap or"
                            + " HashSet of objects with identity hash codes; files, sockets and threads outside of the"
                            + " simulation",
                    null);
        }
    }
}
