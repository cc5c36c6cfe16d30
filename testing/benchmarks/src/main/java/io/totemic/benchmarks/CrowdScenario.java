/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import com.sun.management.OperatingSystemMXBean;
import io.totemic.benchmarks.harness.Median;
import io.totemic.benchmarks.turns.Figure;
import io.totemic.benchmarks.turns.Samples;
import io.totemic.benchmarks.turns.Side;
import io.totemic.benchmarks.turns.Turns;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.lang.management.ManagementFactory;
import java.util.List;
import picocli.CommandLine.Option;

/** Claims that an operation costs at most twice as much in a large crowd, such as of waiters, as in a small one. */
abstract class CrowdScenario extends LargeStateScenario {
    static final int FEW = 100;
    static final int MANY = 10_000;

    private static final double SPEED_RATIO_MIN = 0.5;
    private static final double WARM_UP_S = 10;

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

    @Option(names = "--rounds", defaultValue = "20", description = "Pairs of turns; by default ${DEFAULT-VALUE}.")
    private int rounds;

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

    /** The sides ignore the length of these turns, and make a fixed number of operations in each. */
    final Turns turns() {
        ScenarioFailure.unless(rounds > 0, "--rounds must be at least 1");
        return new Turns(rounds, Turns.SECONDS, WARM_UP_S, report());
    }

    /** Lets the two crowds take turns. {@code what} names the operation, as in "a grant among waiters". */
    final void compare(final String what, final int size, final Side.Turn<Cost> many, final Side.Turn<Cost> few)
            throws InterruptedException {
        final Samples<Cost> samples = turns().take(what, List.of(Side.here("many", many), Side.here("few", few)));
        claim("elapsed time", Figure.cost(Cost::elapsed), samples, size);
        claim("processor time of all nodes", Figure.cost(Cost::processor), samples, size);
    }

    private void claim(final String what, final Figure<Cost> cost, final Samples<Cost> samples, final int size) {
        report().figure(
                        "%s in us: %s with %d, and %s with %,d",
                        what,
                        Median.of(samples.of(1), cost.value()),
                        FEW,
                        Median.of(samples.of(0), cost.value()),
                        size);
        turns().claimAtLeast(SPEED_RATIO_MIN, samples.ratios(cost), "the first relative to the second");
    }
}
