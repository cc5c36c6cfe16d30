/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.client.Coordinator;
import io.totemic.map.SharedMap;
import io.totemic.protocol.NodeId;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;

/** The functions of threads that wait for one key share their writes. */
final class BlockingCounterTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Duration SYNC = Duration.ofMillis(30);
    private static final int THREADS = 48;

    private static SharedMap<String, Long> mapOf(final Coordinator totemic) {
        return totemic.map("books", String.class, Long.class);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldNeedFewerSyncsThanThreads(final SimulatedCluster cluster) {
        cluster.keepOn(1, 2, 3).start().awaitOneRing();
        for (final NodeId node : cluster.all()) {
            cluster.await(mapOf(cluster.coordinator(node.value())).put("ready", 0L), LONG);
            cluster.act(new Action.SlowDisk(node, SYNC.toNanos()));
        }
        final List<Long> results = new ArrayList<>();
        final Duration began = cluster.now();

        IntStream.range(0, THREADS)
                .mapToObj(thread -> cluster.startThread(
                        thread % 3 + 1,
                        "counter-" + thread,
                        totemic -> results.add(mapOf(totemic).asMap().merge("visits", 1L, Long::sum))))
                .toList()
                .forEach(thread -> cluster.await(thread, LONG));

        assertThat(results)
                .containsExactlyInAnyOrderElementsOf(
                        LongStream.rangeClosed(1, THREADS).boxed().toList());
        assertThat(cluster.now().minus(began)).isLessThan(SYNC.multipliedBy(THREADS / 2));
    }
}
