/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.turns;

import io.totemic.systemtests.harness.ProcessFigures;
import java.util.List;

/**
 * How long entrants run.
 *
 * @param warmUpS of JVMs before each turn, at most
 * @param seconds of each case in a turn
 */
public record Timing(double warmUpS, double seconds) {

    /** Of one core, for all JVMs of an entrant together. */
    private static final double COMPILING_SHARE_MAX = 0.1;

    private static final double NANOS_PER_SECOND = 1e9;

    /** Runs each case of a turn once. */
    @FunctionalInterface
    public interface Cases {
        void run() throws InterruptedException;
    }

    /**
     * Repeats the cases until the JIT compilers of these processes have little left to do. Each turn needs that: the
     * new ring after a freeze takes paths that make them discard code. Returns the seconds.
     */
    public double warmUp(final List<Long> pids, final Cases cases) throws InterruptedException {
        final long beganNs = System.nanoTime();
        while (true) {
            final long roundBeganNs = System.nanoTime();
            final long compiledNs = compilingNs(pids);
            cases.run();
            final double share = (double) (compilingNs(pids) - compiledNs) / (System.nanoTime() - roundBeganNs);
            final double tookS = (System.nanoTime() - beganNs) / NANOS_PER_SECOND;
            if (share <= COMPILING_SHARE_MAX || tookS >= warmUpS) {
                return tookS;
            }
        }
    }

    private static long compilingNs(final List<Long> pids) {
        return pids.stream().mapToLong(ProcessFigures::compilingNs).sum();
    }
}
