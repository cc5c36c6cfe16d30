/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import io.totemic.Totemic;
import io.totemic.map.Lifetime;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how late entries with a long TTL end, while others are written with a short one and the cores are busy. */
@Command(
        name = "ttl",
        description = "Three nodes in one JVM share a durable map: how late a long TTL ends on a loaded machine."
                + " Fails if an entry expires early, or not at all.")
final class TtlCommand extends LargeStateScenario {
    private static final int ENTRIES = 30;
    private static final Lifetime SHORT = Lifetime.ttl(Duration.ofSeconds(5));

    /** No divisor of a second, so that the entries are written in all phases of a tick. */
    private static final long BETWEEN_ENTRIES_MS = 137;

    private static final long BETWEEN_SHORT_MS = 50;

    /** {@code goneNs} completes when the node that wrote the entry no longer has it. */
    private record Written(long calledNs, long answeredNs, CompletableFuture<Long> goneNs) {}

    @Option(names = "--seconds", defaultValue = "600", description = "The TTL; by default ${DEFAULT-VALUE}.")
    private int seconds;

    @Option(
            names = "--busy-threads",
            defaultValue = "8",
            description = "Threads that only compute, to load the machine; by default ${DEFAULT-VALUE}.")
    private int busyThreads;

    private final AtomicLong shortWrites = new AtomicLong();
    private final AtomicLong computed = new AtomicLong();
    private volatile boolean isOver;

    @Override
    protected String title() {
        return "TTL: " + ENTRIES + " entries for " + seconds + " s, on 3 nodes in one JVM beside " + busyThreads
                + " busy threads";
    }

    @Override
    long neededBytes() {
        return 0;
    }

    @Override
    void measure() throws InterruptedException {
        final List<ReplicatedMap<String, String>> maps = IntStream.rangeClosed(1, NODES)
                .mapToObj(node -> ReplicatedMap.open(
                        Totemic.get(start(node)), "timed", MapSettings.of(String.class, String.class)))
                .toList();
        maps.forEach(map -> map.put("first", "", SHORT).toCompletableFuture().join());
        try {
            IntStream.range(0, busyThreads).forEach(each -> new Thread(this::compute, "busy").start());
            report(awaitEnds(maps, writeLongOnes(maps)));
        } finally {
            isOver = true;
        }
    }

    private void compute() {
        while (!isOver) {
            computed.incrementAndGet();
        }
    }

    private List<Written> writeLongOnes(final List<ReplicatedMap<String, String>> maps) throws InterruptedException {
        final List<Written> all = new ArrayList<>();
        for (int i = 0; i < ENTRIES; i++) {
            final ReplicatedMap<String, String> map = maps.get(i % NODES);
            final long calledNs = System.nanoTime();
            map.put("long " + i, "", Lifetime.ttl(Duration.ofSeconds(seconds)))
                    .toCompletableFuture()
                    .join();
            final Written written = new Written(calledNs, System.nanoTime(), new CompletableFuture<>());
            map.watch("long " + i, entry -> {
                if (entry.isEmpty()) {
                    written.goneNs.complete(System.nanoTime());
                }
            });
            all.add(written);
            Thread.sleep(BETWEEN_ENTRIES_MS);
        }
        return all;
    }

    private List<Written> awaitEnds(final List<ReplicatedMap<String, String>> maps, final List<Written> all)
            throws InterruptedException {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(2L * seconds + 10);
        final DoubleSummaryStatistics load = new DoubleSummaryStatistics();
        for (int i = 0; !all.stream().allMatch(written -> written.goneNs.isDone()); i++) {
            ScenarioFailure.unless(System.nanoTime() < endNs, "an entry has not ended after twice its TTL");
            final var _ = maps.get(i % NODES).put("short " + i, "", SHORT).thenRun(shortWrites::incrementAndGet);
            load.accept(ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
            Thread.sleep(BETWEEN_SHORT_MS);
        }
        report().row(
                        "    load %.1f on average and %.1f at most, on %d cores; %,d short TTLs meanwhile",
                        load.getAverage(),
                        load.getMax(),
                        Runtime.getRuntime().availableProcessors(),
                        shortWrites.get());
        return all;
    }

    private void report(final List<Written> all) {
        final long ttlNs = TimeUnit.SECONDS.toNanos(seconds);
        final LongSummaryStatistics lateMs = all.stream()
                .mapToLong(written -> TimeUnit.NANOSECONDS.toMillis(written.goneNs.join() - written.answeredNs - ttlNs))
                .summaryStatistics();
        report().figure(
                        "from the answer to the write, they ended %d to %d ms late, %.0f ms on average",
                        lateMs.getMin(), lateMs.getMax(), lateMs.getAverage());
        report().claim(
                        all.stream().allMatch(written -> written.goneNs.join() - written.calledNs >= ttlNs),
                        "no entry has ended early");
    }
}
