/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import io.totemic.Totemic;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures a replicated map with many entries, and what a node costs that joins and receives them. */
@Command(
        name = "map",
        description = "Three nodes in one JVM share a map: memory, time for each operation, and the transfer to a node"
                + " that joins.")
final class MapCommand extends LargeStateScenario {

    private static final long LIMIT_BYTES = 1L << 30;
    private static final int LOCAL_READS = 500_000;

    /** A prime, so that calls are scattered over all entries. */
    private static final long STRIDE = 7_919;

    @Option(names = "--entries", defaultValue = "100000", description = "Entries; by default ${DEFAULT-VALUE}.")
    private int entries;

    @Option(names = "--bytes", defaultValue = "100", description = "Bytes of a value; by default ${DEFAULT-VALUE}.")
    private int bytes;

    @Option(names = "--durable", description = "A durable map, so that a node restarts from its file.")
    private boolean isDurable;

    @Override
    protected String title() {
        return "Map: " + entries + " entries with values of " + bytes + " bytes, on 3 nodes in one JVM";
    }

    @Override
    long neededBytes() {
        return entries * (1_400 + 10L * bytes);
    }

    @Override
    void measure() throws InterruptedException {
        final ReplicatedMap<String, byte[]> map = open(1);
        open(2);
        final AtomicReference<ReplicatedMap<String, byte[]>> last = new AtomicReference<>(open(NODES));
        callAll(WARM_UP_CALLS, i -> map.put("other", new byte[bytes]));
        fill("entries", entries, i -> map.put("key-" + i, new byte[bytes]));
        measureCalls("put", i -> map.put(key(i), new byte[bytes]));
        measureCalls("get", i -> map.get(key(i)).thenApply(Optional::orElseThrow));
        measureLocal(map);
        final IntFunction<CompletionStage<?>> write = i -> map.put(key(i), new byte[bytes]);
        final int writeBytes = key(1).length() + bytes;
        // The handle would keep the entries of that node after its end.
        measureAbsence(write, () -> last.getAndSet(null).read(), writeBytes);
        if (isDurable) {
            measureRestart(write, () -> open(NODES).read(), writeBytes);
            return;
        }
        final int received = measureChanges(
                () -> map.put("other", new byte[bytes]),
                () -> open(NODES).read().toCompletableFuture().join().size());
        report().claim(received == entries + 1, "it has received all entries, %d", received);
    }

    private ReplicatedMap<String, byte[]> open(final int node) {
        final MapSettings<String, byte[]> settings =
                MapSettings.ofInMemory(String.class, byte[].class).withLimitBytes(LIMIT_BYTES);
        return ReplicatedMap.open(Totemic.get(start(node)), "measured", isDurable ? settings.durable() : settings);
    }

    private String key(final int i) {
        return "key-" + i * STRIDE % entries;
    }

    private void measureLocal(final ReplicatedMap<String, byte[]> map) {
        long found = 0;
        final long beganNs = System.nanoTime();
        for (int i = 0; i < LOCAL_READS; i++) {
            found += map.local().get(key(i)).orElseThrow().value().length;
        }
        report().row(
                        "    local().get: %.2f us, %d bytes read",
                        (System.nanoTime() - beganNs) / NANOS_PER_MICRO / LOCAL_READS, found);
    }
}
