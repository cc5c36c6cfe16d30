/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.MapSettings;
import io.totemic.map.NotDoneException;
import io.totemic.map.ReplicatedMap;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Five minutes of a writer that never waits and a watcher that never reads. The build does not run it. */
final class MapMemorySoak {
    private static final int SAMPLES = 30;
    private static final int SAMPLES_WITH_QUORUM = 24;
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final int KEYS = 1_000;

    private final Map<String, Long> outcomes = new ConcurrentHashMap<>();

    @TempDir
    private Path directory;

    private LoneNode start(final int id) throws Exception {
        return new LoneNode(directory.resolve("node-" + id), """
                totemic.node-id = %d
                totemic.cluster.totem.interface.mcastport = 25405
                totemic.cluster.nodelist.node += { nodeid = 2, ring0_addr = "127.0.0.2" }
                totemic.cluster.nodelist.node += { nodeid = 3, ring0_addr = "127.0.0.3" }
                """.formatted(id));
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldStayLevel() throws Exception {
        assertThat(Runtime.getRuntime().maxMemory() >> 20)
                .as("MiB of heap, for all three nodes")
                .isLessThanOrEqualTo(128);
        final List<LoneNode> nodes = List.of(start(1), start(2), start(3));
        final ReplicatedMap<Integer, byte[]> map = nodes.stream()
                .map(node -> ReplicatedMap.open(node.totemic(), "soak", MapSettings.of(Integer.class, byte[].class)))
                .toList()
                .get(0);
        final CountDownLatch over = new CountDownLatch(1);
        map.watch(nodes.get(0)
                .totemic()
                .spawn(
                        Behaviors.receiveMessage(event -> {
                            over.await();
                            return Behaviors.same();
                        }),
                        "watcher"));
        final List<Long> heapMiB = new ArrayList<>();
        try {
            for (int sample = 0; sample < SAMPLES; sample++) {
                if (sample == SAMPLES_WITH_QUORUM) {
                    nodes.subList(1, 3).forEach(node -> node.totemic().leave());
                }
                write(map);
                System.gc();
                heapMiB.add(ManagementFactory.getMemoryPoolMXBeans().stream()
                                .filter(pool -> pool.getType() == MemoryType.HEAP)
                                .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                                .sum()
                        >> 20);
                System.out.println("MiB in use " + heapMiB + ", calls " + new TreeMap<>(outcomes));
            }
        } finally {
            over.countDown();
            nodes.forEach(LoneNode::close);
        }
        assertThat(outcomes).containsKeys("written", "NOT_READY", "NOT_QUORATE");
        // What is in flight varies from sample to sample. A leak would raise the lowest one of a minute.
        final long secondMinute = Collections.max(heapMiB.subList(6, 12));
        assertThat(Collections.min(heapMiB.subList(18, 24))).isLessThanOrEqualTo(secondMinute);
        assertThat(heapMiB.get(SAMPLES - 1)).isLessThanOrEqualTo(secondMinute);
    }

    private void write(final ReplicatedMap<Integer, byte[]> map) {
        final byte[] value = new byte[1_000];
        final long endNs = System.nanoTime() + INTERVAL.toNanos();
        for (int key = 0; System.nanoTime() - endNs < 0; key = (key + 1) % KEYS) {
            map.put(key, value)
                    .whenComplete((version, failure) -> outcomes.merge(
                            failure == null
                                    ? "written"
                                    : ((NotDoneException) failure.getCause())
                                            .reason()
                                            .name(),
                            1L,
                            Long::sum));
        }
    }
}
