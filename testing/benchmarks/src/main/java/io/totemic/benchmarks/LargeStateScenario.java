/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import io.totemic.Replicas;
import io.totemic.Totemic;
import io.totemic.benchmarks.harness.LoopbackNodes;
import io.totemic.spi.NodeResources;
import io.totemic.spi.ReplicaRegistry;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Histograms;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import io.totemic.totem.loop.RingLoopDispatcher;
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
import org.apache.pekko.actor.typed.DispatcherSelector;
import picocli.CommandLine.Option;

/** Three nodes in one JVM with a large state: what it costs in memory, in each call, and when the ring changes. */
abstract class LargeStateScenario extends Scenario {

    static final int NODES = 3;
    static final int IN_FLIGHT = 256;
    static final double NANOS_PER_MICRO = 1e3;

    /** Before anything is measured, so that a small state meets code that is compiled as far as a large one does. */
    static final int WARM_UP_CALLS = 100_000;

    private static final int MISSED_CALLS = 1_000;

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

    final int port() {
        return port;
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
            ScenarioFailure.unless(room.tryAcquire(CHANGE_LIMIT_S, TimeUnit.SECONDS), "no call is answered");
            call.apply(i).whenComplete((result, failure) -> {
                failed.compareAndSet(null, failure);
                room.release();
            });
        }
        ScenarioFailure.unless(room.tryAcquire(IN_FLIGHT, CHANGE_LIMIT_S, TimeUnit.SECONDS), "a call is not answered");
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

    /** The ring loop of the last node stands still, while the others exclude it and make some calls. */
    final void measureAbsence(
            final IntFunction<CompletionStage<?>> call,
            final Supplier<CompletionStage<?>> callOnLast,
            final int callBytes)
            throws InterruptedException {
        final Semaphore thaw = new Semaphore(0);
        systems.get(NODES)
                .dispatchers()
                .lookup(DispatcherSelector.fromConfig(RingLoopDispatcher.PATH))
                .execute(thaw::acquireUninterruptibly);
        try {
            awaitRingOf(NODES - 1);
            callAll(MISSED_CALLS, call);
        } finally {
            thaw.release();
        }
        measureReturn("was frozen", callOnLast, callBytes);
    }

    /** The same for a restart of that node, which then reads its file. */
    final void measureRestart(
            final IntFunction<CompletionStage<?>> call,
            final Supplier<CompletionStage<?>> startAndCall,
            final int callBytes)
            throws InterruptedException {
        LoopbackNodes.stop(systems.remove(NODES));
        awaitRingOf(NODES - 1);
        callAll(MISSED_CALLS, call);
        measureReturn("was restarted", startAndCall, callBytes);
    }

    private void measureReturn(final String how, final Supplier<CompletionStage<?>> callOnLast, final int callBytes)
            throws InterruptedException {
        final CompletableFuture<Long> answeredNs = CompletableFuture.supplyAsync(callOnLast)
                .thenCompose(answer -> answer.thenApply(any -> System.nanoTime()));
        awaitRingOf(NODES);
        final long joinedNs = System.nanoTime();
        final long tookMs = TimeUnit.NANOSECONDS.toMillis(
                answeredNs.orTimeout(CHANGE_LIMIT_S, TimeUnit.SECONDS).join() - joinedNs);
        final Replicas replicas = Totemic.get(systems.get(NODES)).replicas();
        final ReplicaRegistry.CaughtUp received = NodeResources.of(replicas)
                .registry()
                .lastCatchUp(replicas.status().get(0).group())
                .orElseThrow();
        report().row(
                        "    a node that %s missed %,d calls with %,d bytes of data, and received %s of %,d bytes",
                        how,
                        MISSED_CALLS,
                        (long) MISSED_CALLS * callBytes,
                        received.isSnapshot() ? "a snapshot" : "a tail",
                        received.bytes());
        report().figure("from its ring to its first answer: %d ms", tookMs);
    }

    private void awaitRingOf(final int nodes) throws InterruptedException {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(CHANGE_LIMIT_S);
        while (Totemic.get(systems.get(1))
                        .quorum()
                        .status()
                        .toCompletableFuture()
                        .join()
                        .members()
                        .size()
                != nodes) {
            ScenarioFailure.unless(System.nanoTime() < endNs, "there is no ring of " + nodes + " nodes");
            Thread.sleep(2);
        }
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
        report().figure(
                        "%s in %.0f ms; the longest call meanwhile took %.0f ms",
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
