/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.annotation.InternalApi;
import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.DrivenSimulation;
import io.totemic.simulation.user.StepLog;
import io.totemic.simulation.user.UserCode;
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

    /**
     * Requires that this run was identical to an earlier one of its seed.
     *
     * @throws SimulationFailure if it was not
     */
    void requireSameAs(final SeedRun first) {
        if (!first.hash.equals(hash)) {
            throw new SimulationFailure(
                    "seed " + seed + " was run twice with different results, so a failure could not be replayed.\n"
                            + steps.map(second -> first.steps.orElseThrow().firstDifferenceTo(second) + "\n")
                                    .orElse("Without the agent, the system clock and random numbers differ too.\n")
                            + "Usual causes: static or shared state that outlives a run; iteration over a HashMap or"
                            + " HashSet of objects with identity hash codes; SecureRandom; files, sockets and threads"
                            + " outside of the simulation",
                    null);
        }
    }
}
