/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.turns;

import io.totemic.systemtests.harness.ProcessFigures;
import java.util.List;

/** Keeps JVMs under load until their JIT compilers have little left to do. */
public final class WarmUp {
    /** Of one core, for all JVMs together. */
    private static final double COMPILING_SHARE_MAX = 0.1;

    /** Compilers work in bursts, so a shorter lull says nothing. */
    private static final double QUIET_S = 3;

    /** A short piece of load. */
    @FunctionalInterface
    public interface Step {
        void run() throws InterruptedException;
    }

    private WarmUp() {}

    /** Repeats the step, for about {@code limitS} at most. Returns whether the compilers have become quiet. */
    public static boolean run(final List<Long> pids, final double limitS, final Step step) throws InterruptedException {
        final long beganNs = System.nanoTime();
        while (secondsSince(beganNs) < limitS) {
            final long watchedNs = System.nanoTime();
            final long compiledNs = compilingNs(pids);
            do {
                step.run();
            } while (secondsSince(watchedNs) < Math.min(QUIET_S, limitS));
            if (compilingNs(pids) - compiledNs <= COMPILING_SHARE_MAX * (System.nanoTime() - watchedNs)) {
                return true;
            }
        }
        return false;
    }

    static long compilingNs(final List<Long> pids) {
        return pids.stream()
                .distinct()
                .filter(pid -> ProcessHandle.of(pid).isPresent())
                .mapToLong(ProcessFigures::compilingNs)
                .sum();
    }

    private static double secondsSince(final long thenNs) {
        return (System.nanoTime() - thenNs) / 1e9;
    }
}
