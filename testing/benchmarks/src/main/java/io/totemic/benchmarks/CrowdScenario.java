/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import com.sun.management.OperatingSystemMXBean;
import io.totemic.benchmarks.harness.Median;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Claims that an operation costs at most twice as much in a large crowd, such as of waiters, as in a small one. */
abstract class CrowdScenario extends LargeStateScenario {
    static final int FEW = 100;
    static final int MANY = 10_000;

    private static final double RATIO_MAX = 2;

    /** The cost of one operation, in microseconds. */
    record Cost(double elapsed, double processor) {
        Cost sharedBy(final int parts) {
            return new Cost(elapsed / parts, processor / parts);
        }
    }

    /** What is measured. It is told the number of its run, and may wait for the cluster. */
    interface Operation {
        void run(int number) throws InterruptedException;
    }

    /** The words of the report, as in "a grant among 100 waiters". */
    record Wording(String operation, String preposition, String crowd) {}

    private final List<Cost> few = new ArrayList<>();
    private final List<Cost> many = new ArrayList<>();

    /** Runs the operation so many times, and returns the mean. */
    static Cost costOf(final int times, final Operation operation) throws InterruptedException {
        final var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        final long processorNs = system.getProcessCpuTime();
        final long beganNs = System.nanoTime();
        for (int i = 0; i < times; i++) {
            operation.run(i);
        }
        return new Cost(
                (System.nanoTime() - beganNs) / NANOS_PER_MICRO / times,
                (system.getProcessCpuTime() - processorNs) / NANOS_PER_MICRO / times);
    }

    final void addRound(final Cost withFew, final Cost withMany) {
        few.add(withFew);
        many.add(withMany);
    }

    /** Reports the medians of all rounds, and claims their ratios. */
    final void compareRounds(final Wording wording) {
        compareRounds(wording, MANY);
    }

    /** The same for a large crowd of this size. Later rounds begin another comparison. */
    final void compareRounds(final Wording wording, final int size) {
        compare("elapsed time", Cost::elapsed, wording, size);
        compare("processor time of all nodes", Cost::processor, wording, size);
        few.clear();
        many.clear();
    }

    private void compare(final String what, final ToDoubleFunction<Cost> part, final Wording wording, final int size) {
        final double withFew = Median.of(few, part).middle();
        final double withMany = Median.of(many, part).middle();
        report().row(
                        "    %s of a %s, the median of %d rounds: %.1f us %s %d %s, %.1f us %s %,d",
                        what,
                        wording.operation,
                        few.size(),
                        withFew,
                        wording.preposition,
                        FEW,
                        wording.crowd,
                        withMany,
                        wording.preposition,
                        size);
        report().claim(withMany <= RATIO_MAX * withFew, "the ratio is at most 2: %.2f", withMany / withFew);
    }
}
