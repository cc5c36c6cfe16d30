/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.maps;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.Lifetime;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.Snapshot;
import io.totemic.map.engine.MapType;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.LinkConditions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** How late entries with a TTL end on slow links, while all nodes keep writing others. */
@Tag("full")
@Tag("virtual")
final class MapLatenessTest {
    private static final Duration TTL = Duration.ofSeconds(100);
    private static final Duration STEP = Duration.ofMillis(70);
    private static final Duration A_WHILE = Duration.ofSeconds(20);
    private static final int ENTRIES = 15;

    private SimulatedCluster cluster;
    private PerNode<ReplicatedMap.Command<String, Long>> actors;
    private final Map<Integer, ReplicatedMap<String, Long>> maps = new TreeMap<>();

    private void open(final SimulatedCluster simulated) {
        cluster = simulated;
        actors = cluster.spawnOnEach(
                "map", node -> ReplicatedMap.create(node, "timed", MapSettings.of(String.class, Long.class)));
        cluster.start().awaitOneRing();
        IntStream.rangeClosed(1, 3).forEach(node -> maps.put(node, MapType.handleOf(actors.on(node))));
        cluster.degrade(cluster.all(), cluster.all(), LinkConditions.CALM.delaying(5_000_000L, 10_000_000L));
        cluster.await(maps.get(1).put("first", 0L), A_WHILE);
    }

    /** The lateness of each entry, from the answer to its write. {@code atStep} may disturb the cluster. */
    private List<Duration> lateness(final IntConsumer atStep) {
        final Map<String, Duration> due = new TreeMap<>();
        for (int i = 0; i < ENTRIES; i++) {
            cluster.await(maps.get(1 + i % 3).put("long " + i, 0L, Lifetime.ttl(TTL)), A_WHILE);
            due.put("long " + i, cluster.now().plus(TTL));
        }
        final List<Duration> late = new ArrayList<>();
        for (int step = 0; !due.isEmpty() && step < 2 * TTL.dividedBy(STEP); step++) {
            atStep.accept(step);
            maps.get(1 + step % 3).put("short " + step, 0L, Lifetime.ttl(Duration.ofSeconds(2)));
            cluster.runFor(STEP);
            final Snapshot<String, Long> map = maps.get(1).local();
            for (final String key : List.copyOf(due.keySet())) {
                if (map.isServing() && !map.containsKey(key)) {
                    late.add(cluster.now().minus(due.remove(key)));
                }
            }
        }
        return late;
    }

    @SimulatedTest(seeds = 2)
    void shouldNotGrowWithTheTtl(final SimulatedCluster simulated) {
        open(simulated);

        assertThat(lateness(step -> {}))
                .hasSize(ENTRIES)
                .allSatisfy(late -> assertThat(late).isBetween(Duration.ZERO, Duration.ofSeconds(2)));
    }

    /** Some of so many writes are on their way when another node proposes a tick. */
    @SimulatedTest(seeds = 2)
    void shouldStayWellBelowTwoSecondsForWritesThatRaceWithATick(final SimulatedCluster simulated) {
        open(simulated);
        final Duration ttl = Duration.ofSeconds(1);
        final int writes = 600;
        final Map<String, Duration> due = new TreeMap<>();
        final List<Duration> late = new ArrayList<>();

        for (int step = 0; late.size() < writes && step < 2 * writes; step++) {
            final String key = "entry " + step;
            if (step < writes) {
                final var _ = maps.get(1 + step % 3)
                        .put(key, 0L, Lifetime.ttl(ttl))
                        .thenRun(() -> due.put(key, cluster.now().plus(ttl)));
            }
            cluster.runFor(Duration.ofMillis(13));
            for (final String each : List.copyOf(due.keySet())) {
                if (maps.values().stream().noneMatch(map -> map.local().containsKey(each))) {
                    late.add(cluster.now().minus(due.remove(each)));
                }
            }
        }

        assertThat(late).hasSize(writes);
        assertThat(Collections.min(late)).isPositive();
        assertThat(Collections.max(late)).isLessThan(Duration.ofMillis(1_750));
    }

    /** Each node ticks for a while, and none that ends the entries has seen them being written. */
    @SimulatedTest(seeds = 2)
    void shouldGrowOnlyByTheInterruptionsOfARollingRestart(final SimulatedCluster simulated) {
        open(simulated);

        final List<Duration> interruptions = new ArrayList<>();

        final List<Duration> late = lateness(step -> {
            final int node = step / 200;
            if (step % 200 == 0 && maps.containsKey(node)) {
                final Duration began = cluster.now();
                cluster.kill(node).start(node).awaitOneRing();
                maps.put(node, MapType.handleOf(actors.on(node)));
                cluster.await(maps.get(node).read(), A_WHILE);
                // The second that had begun starts again.
                interruptions.add(cluster.now().minus(began).plusSeconds(1));
            }
        });

        final Duration most = interruptions.stream().reduce(Duration.ofSeconds(2), Duration::plus);
        assertThat(interruptions).hasSize(3);
        assertThat(late).hasSize(ENTRIES).allSatisfy(each -> assertThat(each).isBetween(Duration.ZERO, most));
    }

    /** Seed 312310269404 of the application: a job waited for ever for the second after its failure. */
    @SimulatedTest(seeds = 2)
    void shouldEndEntriesWhileTheRingChangesSeveralTimesASecond(final SimulatedCluster simulated) {
        final int framesOfARing = 100;
        open(simulated.beginRingsBehind(-framesOfARing));
        final Duration ttl = Duration.ofSeconds(3);
        final Duration began = cluster.now();
        cluster.await(maps.get(1).put("short", 0L, Lifetime.ttl(ttl)), A_WHILE);

        for (long write = 0; maps.get(1).local().containsKey("short"); write++) {
            assertThat(cluster.now().minus(began)).isLessThan(A_WHILE);
            maps.get(1).put("busy", write);
            cluster.runFor(Duration.ofMillis(20));
        }

        assertThat(cluster.now().minus(began)).isGreaterThan(ttl);
    }
}
