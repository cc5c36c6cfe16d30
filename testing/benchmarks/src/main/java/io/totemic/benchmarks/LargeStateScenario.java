/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Histograms;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;
import org.apache.pekko.actor.typed.ActorSystem;
import picocli.CommandLine.Option;

/** Three nodes in one JVM with a large state: what it costs in memory, in each call, and when the ring changes. */
abstract class LargeStateScenario extends Scenario {

    static final int NODES = 3;
    static final int IN_FLIGHT = 256;
    static final double NANOS_PER_MICRO = 1e3;

    /** Before anything is measured, so that a small state meets code that is compiled as far as a large one does. */
    static final int WARM_UP_CALLS = 100_000;

    private static final int CALLS = 4_000;
    private static final double NANOS_PER_MILLI = 1e6;
    private static final long CHANGE_LIMIT_S = 120;

    @Option(
            names = "--port",
            defaultValue = "5405",
            description = "UDP port of all nodes; by default ${DEFAULT-VALUE}.")
    private int port;

    private final Map<Integer, ActorSystem<Void>> systems = new ConcurrentSkipListMap<>();
    private Path directory;

    /** Starts the nodes, and measures. */
    abstract void measure() throws Exception;

    /** About the heap that the three states need, with the copies of a transfer. */
    abstract long neededBytes();

    @Override
    protected final void run() throws Exception {
        ScenarioFailure.unless(
                Runtime.getRuntime().maxMemory() >= neededBytes(),
                "the heap is too small for three such nodes; set TOTEMIC_JAVA_OPTS=-Xmx" + ((neededBytes() >> 30) + 2)
                        + "g");
        directory = Files.createTempDirectory("totemic-state-");
        try {
            measure();
        } finally {
            systems.values().forEach(LoopbackNodes::stop);
            Cluster.delete(directory);
        }
    }

    final ActorSystem<Void> start(final int node) {
        final ActorSystem<Void> system = LoopbackNodes.start(node, port, directory);
        systems.put(node, system);
        return system;
    }

    /** Makes so many calls, {@link #IN_FLIGHT} at a time; returns how many that were a second. */
    static double callAll(final int calls, final IntFunction<CompletionStage<?>> call) throws InterruptedException {
        final Semaphore room = new Semaphore(IN_FLIGHT);
        final AtomicReference<Throwable> failed = new AtomicReference<>();
        final long beganNs = System.nanoTime();
        for (int i = 0; i < calls && failed.get() == null; i++) {
            room.acquire();
            call.apply(i).whenComplete((result, failure) -> {
                failed.compareAndSet(null, failure);
                room.release();
            });
        }
        room.acquire(IN_FLIGHT);
        ScenarioFailure.unless(failed.get() == null, "a call has failed: " + failed.get());
        return calls * 1e9 / (System.nanoTime() - beganNs);
    }

    /** Adds so many things to the state; reports the rate and their memory. */
    final void fill(final String things, final int count, final IntFunction<CompletionStage<?>> add)
            throws InterruptedException {
        final long heapBefore = usedHeap();
        report().row("    %,.0f new %s a second with %d in flight", callAll(count, add), things, IN_FLIGHT);
        report().row(
                        "    %.0f bytes of heap for each, the mean of the nodes",
                        (double) (usedHeap() - heapBefore) / count / NODES);
    }

    /** One call after the other. */
    final void measureCalls(final String name, final IntFunction<CompletionStage<?>> call) {
        final Histogram latencies = Histograms.create();
        for (int i = 0; i < CALLS; i++) {
            final long beganNs = System.nanoTime();
            call.apply(i).toCompletableFuture().join();
            Histograms.record(latencies, System.nanoTime() - beganNs);
        }
        report().row("    %s: %s", name, Histograms.summary(latencies));
    }

    /**
     * The last node leaves, and joins again without the state, while a client of another one calls.
     *
     * @param join starts that node, and returns when it has answered a call
     */
    final <T> T measureChanges(final Supplier<CompletionStage<?>> call, final Supplier<T> join) {
        callDuring("a node leaves", call, CompletableFuture.runAsync(() -> LoopbackNodes.stop(systems.remove(NODES))));
        return callDuring("a node starts and serves", call, CompletableFuture.supplyAsync(join));
    }

    private <T> T callDuring(
            final String name, final Supplier<CompletionStage<?>> call, final CompletableFuture<T> change) {
        final CompletableFuture<T> limited = change.orTimeout(CHANGE_LIMIT_S, TimeUnit.SECONDS);
        final long beganNs = System.nanoTime();
        long longestNs = 0;
        for (boolean isLast = false; !isLast; ) {
            isLast = limited.isDone();
            final long calledNs = System.nanoTime();
            call.get().toCompletableFuture().join();
            longestNs = Math.max(longestNs, System.nanoTime() - calledNs);
        }
        report().row(
                        "    %s in %.0f ms; the longest call meanwhile took %.0f ms",
                        name, (System.nanoTime() - beganNs) / NANOS_PER_MILLI, longestNs / NANOS_PER_MILLI);
        return limited.join();
    }

    private static long usedHeap() {
        System.gc();
        // As the collection has left it: threads take large buffers of the young generation at once afterwards.
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .map(MemoryPoolMXBean::getCollectionUsage)
                .filter(Objects::nonNull)
                .mapToLong(MemoryUsage::getUsed)
                .sum();
    }
}
