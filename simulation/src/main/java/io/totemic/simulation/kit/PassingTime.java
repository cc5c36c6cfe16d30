/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.simulation.DrivenRun;
import io.totemic.simulation.user.UserCode;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Lets the nodes and clients of a cluster run on behalf of the test method, and throws what goes wrong meanwhile. */
record PassingTime(SimulatedCluster cluster, DrivenRun run, ClientNetwork clients) {

    /** Interval in virtual time at which a condition is checked while the cluster runs until it holds. */
    private static final long LOOK_NS = 1_000_000L;

    /** How long the test method may block in a call that has no timeout. */
    private static final Duration BLOCKED_MAX = Duration.ofMinutes(10);

    /** The test method waits in a call of the JDK. */
    void block(final BooleanSupplier isWoken, final long timeoutNs) {
        if (!runAtMost(isWoken, timeoutNs < 0 ? BLOCKED_MAX : Duration.ofNanos(timeoutNs)) && timeoutNs < 0) {
            throw cluster.failure(
                    "a call of the test method has not returned in " + BLOCKED_MAX.toMinutes() + " minutes:"
                            + UserCode.describeCall() + run.describeWaits(),
                    null);
        }
    }

    boolean runAtMost(final BooleanSupplier condition, final Duration atMost) {
        final long untilNs = run.nowNs() + atMost.toNanos();
        while (!condition.getAsBoolean()) {
            if (run.nowNs() >= untilNs) {
                return false;
            }
            proceed(Math.min(untilNs, run.nowNs() + LOOK_NS));
        }
        return true;
    }

    void proceed(final long untilNs) {
        if (run.userCode().filter(UserCode::isOnOtherThread).isPresent()) {
            throw new IllegalStateException(
                    "only the test method can run the cluster; code on a node or client sleeps or waits instead");
        }
        try {
            while (!clients.isIdle() && run.nowNs() < untilNs && !run.isHalted()) {
                final Runnable ofClients = () -> clients.runDue(run.nowNs());
                run.userCode().ifPresentOrElse(code -> code.step(ofClients), ofClients);
                // Looks at whole milliseconds make a run the same wherever the test stops it, as pasted faults need.
                final long lateNs = run.userCode().isPresent() ? run.nowNs() % LOOK_NS : 0;
                run.runUntil(Math.min(untilNs, run.nowNs() + LOOK_NS - lateNs));
            }
            run.runUntil(untilNs);
        } catch (final IllegalStateException e) {
            throw cluster.failure(e.getMessage(), e);
        }
        throwFailures();
    }

    void throwFailures() {
        final List<String> failures = run.failures();
        if (!failures.isEmpty()) {
            throw cluster.failure(String.join("\n", failures), run.cause());
        }
    }
}
