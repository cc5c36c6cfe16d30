/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import com.sun.management.OperatingSystemMXBean;
import io.totemic.Totemic;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what a grant costs while few and while many requests wait for the same lock. */
@Command(name = "waiters", description = "Three nodes in one JVM share a lock: a grant among 100 and 10 000 waiters.")
final class WaitersCommand extends LargeStateScenario {
    private static final int FEW = 100;
    private static final int MANY = 10_000;
    private static final double RATIO_MAX = 2;

    /** The cost of one grant, in microseconds. */
    private record Cost(double elapsed, double processor) {}

    /** A queue whose length stays the same: each holder releases at once, and a new request takes the last place. */
    private final class Line {
        private final String key;
        private final BlockingQueue<Locks.Attempt> answers = new LinkedBlockingQueue<>();
        private int requests;

        private Line(final int waiters) {
            key = waiters + " waiters";
            IntStream.rangeClosed(0, waiters).forEach(i -> request());
        }

        private void request() {
            final var unused = tables.get(requests++ % NODES)
                    .acquire(key, LockTable.Mode.EXCLUSIVE, null)
                    .thenAccept(answers::add);
        }

        private Cost turn() throws InterruptedException {
            final var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
            final long processorNs = system.getProcessCpuTime();
            final long beganNs = System.nanoTime();
            for (int i = 0; i < grants; i++) {
                final Locks.Attempt attempt = answers.poll(1, TimeUnit.MINUTES);
                ScenarioFailure.unless(attempt instanceof Locks.Held, "the lock was not granted: " + attempt);
                ((Locks.Held) attempt).close();
                request();
            }
            return new Cost(
                    (System.nanoTime() - beganNs) / NANOS_PER_MICRO / grants,
                    (system.getProcessCpuTime() - processorNs) / NANOS_PER_MICRO / grants);
        }
    }

    @Option(names = "--rounds", defaultValue = "5", description = "Rounds; by default ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--grants",
            defaultValue = "3000",
            description = "Grants of each turn; by default ${DEFAULT-VALUE}.")
    private int grants;

    private List<Locks> tables;

    @Override
    protected String title() {
        return "Waiters: one lock passes through a queue of requests from 3 nodes in one JVM";
    }

    @Override
    long neededBytes() {
        return 0;
    }

    @Override
    void measure() throws InterruptedException {
        ScenarioFailure.unless(rounds > 0 && grants > 0, "--rounds and --grants must be at least 1");
        tables = IntStream.rangeClosed(1, NODES)
                .mapToObj(node -> Locks.open(Totemic.get(start(node)), "waiters"))
                .toList();
        final Line shortLine = new Line(FEW);
        final Line longLine = new Line(MANY);
        shortLine.turn();
        longLine.turn();
        final List<Cost> few = new ArrayList<>();
        final List<Cost> many = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            few.add(shortLine.turn());
            many.add(longLine.turn());
        }
        tables.forEach(Locks::close);
        for (final Line line : List.of(shortLine, longLine)) {
            line.answers.stream().filter(Locks.Held.class::isInstance).forEach(held -> ((Locks.Held) held).close());
        }
        compare("elapsed time", few, many, Cost::elapsed);
        compare("processor time of all nodes", few, many, Cost::processor);
    }

    private void compare(
            final String what, final List<Cost> few, final List<Cost> many, final ToDoubleFunction<Cost> part) {
        final double amongFew = median(few, part);
        final double amongMany = median(many, part);
        report().row(
                        "    %s of a grant, the median of %d rounds: %.0f us among %d waiters, %.0f us among %,d",
                        what, rounds, amongFew, FEW, amongMany, MANY);
        report().claim(amongMany <= RATIO_MAX * amongFew, "the ratio is at most 2: %.2f", amongMany / amongFew);
    }

    private static double median(final List<Cost> costs, final ToDoubleFunction<Cost> part) {
        return costs.stream().mapToDouble(part).sorted().toArray()[costs.size() / 2];
    }
}
