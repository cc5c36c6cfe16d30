/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.maps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.map.Entry;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.engine.MapType;
import io.totemic.replicated.Place;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** Functions on a key that other nodes write all the time. */
@Tag("full")
@Tag("virtual")
final class MapContentionTest {
    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration STEP = Duration.ofMillis(1);

    private static List<ReplicatedMap<String, Long>> open(final SimulatedCluster cluster) {
        final MapSettings<String, Long> settings =
                MapSettings.ofInMemory(String.class, Long.class).withTimeout(TIMEOUT);
        final PerNode<ReplicatedMap.Command<String, Long>> actors = cluster.spawnOnEach(
                "map",
                node -> ReplicatedMap.create(node, "prices", cluster.seed() % 2 == 0 ? settings.durable() : settings));
        cluster.start().awaitOneRing().runFor(SOON);
        final List<ReplicatedMap<String, Long>> maps = IntStream.rangeClosed(1, 3)
                .mapToObj(node -> MapType.handleOf(actors.on(node)))
                .toList();
        cluster.runFor(STEP);
        return maps;
    }

    /** All nodes write the key each millisecond until the call has ended. Returns how long that took. */
    private static Duration writeUntil(
            final SimulatedCluster cluster,
            final List<ReplicatedMap<String, Long>> maps,
            final CompletionStage<?> call,
            final List<CompletionStage<Place>> writes) {
        final Duration began = cluster.now();
        for (long price = 0; !call.toCompletableFuture().isDone(); price++) {
            assertThat(cluster.now().minus(began)).isLessThan(TIMEOUT.plusMillis(100));
            for (final ReplicatedMap<String, Long> map : maps) {
                writes.add(map.put("gold", price));
            }
            cluster.runFor(STEP);
        }
        return cluster.now().minus(began);
    }

    @SimulatedTest(seeds = 4)
    void shouldNotStarveAFunctionAndKeepTheOrderOfTheWriters(final SimulatedCluster cluster) {
        final List<ReplicatedMap<String, Long>> maps = open(cluster);
        final List<CompletionStage<Place>> writes = new ArrayList<>();

        for (int i = 0; i < 5; i++) {
            final CompletionStage<Entry<Long>> update = maps.get(2).update("gold", price -> -1L);
            assertThat(writeUntil(cluster, maps, update, writes)).isLessThan(Duration.ofMillis(500));
            assertThat(cluster.await(update, SOON).value()).isEqualTo(-1);
        }

        for (int node = 0; node < 3; node++) {
            final List<Place> versions = new ArrayList<>();
            for (int i = node; i < writes.size(); i += 3) {
                versions.add(cluster.await(writes.get(i), SOON));
            }
            assertThat(versions).isSorted();
        }
    }

    @SimulatedTest(seeds = 2)
    void shouldLetTheFunctionsOfAllNodesTakeTurns(final SimulatedCluster cluster) {
        final List<ReplicatedMap<String, Long>> maps = open(cluster);
        final AtomicInteger attempts = new AtomicInteger();
        final List<CompletionStage<Entry<Long>>> counts = IntStream.range(0, 90)
                .mapToObj(i -> maps.get(i % 3).update("n", count -> {
                    attempts.incrementAndGet();
                    return count.orElse(0L) + 1;
                }))
                .toList();

        final List<Long> results = counts.stream()
                .map(count -> cluster.await(count, TIMEOUT).value())
                .toList();

        assertThat(results).doesNotHaveDuplicates().contains(90L);
        assertThat(IntStream.range(0, 87))
                .as("the functions of a node share one round")
                .allMatch(i -> results.get(i + 3) == results.get(i) + 1);
        assertThat(attempts).as("the nodes need one, two and three rounds").hasValueLessThanOrEqualTo(30 + 60 + 90);
    }

    @SimulatedTest(seeds = 2)
    void shouldEndTheTurnOfAFunctionThatFails(final SimulatedCluster cluster) {
        final List<ReplicatedMap<String, Long>> maps = open(cluster);
        final AtomicInteger attempts = new AtomicInteger();
        final CompletionStage<Entry<Long>> update = maps.get(2).update("gold", price -> {
            if (attempts.incrementAndGet() == 3) {
                throw new IllegalStateException("in its turn");
            }
            return -1L;
        });

        writeUntil(cluster, maps, update, new ArrayList<>());

        assertThatThrownBy(() -> update.toCompletableFuture().join()).hasMessageContaining("in its turn");
        cluster.await(maps.get(0).put("gold", 1L), Duration.ofMillis(200));
    }

    @SimulatedTest(seeds = 2)
    void shouldNotWaitForTheTurnOfANodeThatBlocks(final SimulatedCluster cluster) {
        final List<ReplicatedMap<String, Long>> maps = open(cluster);
        final CompletableFuture<Void> hasTurn = new CompletableFuture<>();
        final AtomicInteger attempts = new AtomicInteger();
        maps.get(2).update("gold", price -> {
            if (attempts.incrementAndGet() == 3) {
                hasTurn.complete(null);
                cluster.blockReplicas(3);
            }
            return -1L;
        });
        final List<CompletionStage<Place>> writes = new ArrayList<>();

        writeUntil(cluster, maps.subList(0, 2), hasTurn, writes);

        writes.add(maps.get(0).put("gold", 1L));
        writes.forEach(write -> cluster.await(write, TIMEOUT));
    }
}
