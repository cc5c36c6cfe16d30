/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import com.sun.management.OperatingSystemMXBean;
import io.totemic.Totemic;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.Subscription;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what a write costs beside few and beside many listeners that follow other keys. */
@Command(
        name = "watchers",
        description = "Three nodes in one JVM share a map: a put beside 100 and 10 000 watchers of other keys.")
final class WatchersCommand extends LargeStateScenario {
    private static final int FEW = 100;
    private static final int MANY = 10_000;
    private static final double RATIO_MAX = 2;

    /** The cost of one put, in microseconds. */
    private record Cost(double elapsed, double processor) {}

    @Option(names = "--rounds", defaultValue = "5", description = "Rounds; by default ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(names = "--puts", defaultValue = "4000", description = "Puts of each turn; by default ${DEFAULT-VALUE}.")
    private int puts;

    private final AtomicLong needlessCalls = new AtomicLong();

    @Override
    protected String title() {
        return "Watchers: one put after the other beside watchers of other keys and prefixes, on 3 nodes in one JVM";
    }

    @Override
    long neededBytes() {
        return 0;
    }

    @Override
    void measure() throws InterruptedException {
        ScenarioFailure.unless(rounds > 0 && puts > 0, "--rounds and --puts must be at least 1");
        final ReplicatedMap<String, String> map = IntStream.rangeClosed(1, NODES)
                .mapToObj(node -> ReplicatedMap.open(
                        Totemic.get(start(node)), "watched", MapSettings.of(String.class, String.class)))
                .toList()
                .get(0);
        callAll(WARM_UP_CALLS, i -> map.put("other", ""));
        callAll(MANY, i -> map.put(keyOf(i), ""));
        // Not counted: the compilers are still at work.
        beside(FEW, map);
        beside(MANY, map);
        final List<Cost> few = new ArrayList<>();
        final List<Cost> many = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            few.add(beside(FEW, map));
            many.add(beside(MANY, map));
        }
        compare("elapsed time", few, many, Cost::elapsed);
        compare("processor time of all nodes", few, many, Cost::processor);
        report().claim(needlessCalls.get() == 0, "no watcher was called for another key");
    }

    private static String keyOf(final int watcher) {
        return "user " + watcher + "/name";
    }

    /** Half of the watchers follow a key, and half a prefix. Each is first told of its one entry. */
    private Cost beside(final int watchers, final ReplicatedMap<String, String> map) throws InterruptedException {
        final Semaphore calls = new Semaphore(0);
        final List<Subscription> all = IntStream.range(0, watchers)
                .mapToObj(i -> i % 2 == 0
                        ? map.watch(keyOf(i), entry -> calls.release())
                        : map.watchPrefix("user " + i + "/", (key, entry) -> calls.release()))
                .toList();
        ScenarioFailure.unless(calls.tryAcquire(watchers, 1, TimeUnit.MINUTES), "the watchers were not called");
        final var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        final long processorNs = system.getProcessCpuTime();
        final long beganNs = System.nanoTime();
        for (int i = 0; i < puts; i++) {
            map.put("user " + (MANY + i % FEW) + "/name", "")
                    .toCompletableFuture()
                    .join();
        }
        final Cost cost = new Cost(
                (System.nanoTime() - beganNs) / NANOS_PER_MICRO / puts,
                (system.getProcessCpuTime() - processorNs) / NANOS_PER_MICRO / puts);
        all.forEach(Subscription::close);
        needlessCalls.addAndGet(calls.availablePermits());
        return cost;
    }

    private void compare(
            final String what, final List<Cost> few, final List<Cost> many, final ToDoubleFunction<Cost> part) {
        final double besideFew = median(few, part);
        final double besideMany = median(many, part);
        report().row(
                        "    %s of a put, the median of %d rounds: %.0f us beside %d watchers, %.0f us beside %,d",
                        what, rounds, besideFew, FEW, besideMany, MANY);
        report().claim(besideMany <= RATIO_MAX * besideFew, "the ratio is at most 2: %.2f", besideMany / besideFew);
    }

    private static double median(final List<Cost> costs, final ToDoubleFunction<Cost> part) {
        return costs.stream().mapToDouble(part).sorted().toArray()[costs.size() / 2];
    }
}
