/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.guarded;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.map.Entry;
import io.totemic.map.FencedMap;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.SharedMap;
import io.totemic.map.StaleTokenException;
import io.totemic.replicated.Place;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.singleton.ClusterSingleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A fence refuses the tokens of stopped instances, and never that of the running one. */
@Tag("full")
@Tag("virtual")
final class FencedSingletonTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Seeds THREE = Seeds.ofNodes(3).count(3).totem("totemic.silence", "900");

    private static final MapSettings<String, Long> SMALL =
            MapSettings.ofDurable(String.class, Long.class).withLimitBytes(8 * 1024);

    private record Instance(int node, Place token) {}

    /** Only node 1 is a candidate. Runs until its first instance has started; the list grows with each later one. */
    private static List<Instance> startSingleton(final SimulatedCluster cluster) {
        final List<Instance> instances = new ArrayList<>();
        cluster.start()
                .spawn(
                        1,
                        "boss",
                        node -> ClusterSingleton.<String>create(node, "boss", token -> {
                            instances.add(new Instance(node.self().value(), token));
                            return Behaviors.ignore();
                        }));
        cluster.runUntil(() -> !instances.isEmpty(), LONG);
        return instances;
    }

    /** The first instance has read, and its future writes only when the second instance has counted. */
    @Test
    void shouldRefuseTheLateWriteOfAnEarlierInstanceOnTheSameNode() {
        THREE.check(cluster -> {
            final var maps = cluster.openOnEach(node -> ReplicatedMap.open(node, "counts", SMALL));
            final List<Instance> instances = startSingleton(cluster);
            final int node = instances.get(0).node();
            final FencedMap<String, Long> ofFirst =
                    maps.on(node).fencedBy("boss", instances.get(0).token());
            cluster.await(ofFirst.get("count"), LONG);

            // The node loses its lease, but no majority is left that could take its lock.
            final int next = node % 3 + 1;
            cluster.leave(next % 3 + 1).runFor(Duration.ofSeconds(3));
            cluster.pause(next, Duration.ofMillis(1500)).runUntil(() -> instances.size() == 2, LONG);

            assertThat(instances.get(1).node()).isEqualTo(node);
            cluster.await(
                    maps.on(node).fencedBy("boss", instances.get(1).token()).put("count", 1L), LONG);
            expectStale(cluster, ofFirst.put("count", 1L));
        });
    }

    @Test
    void shouldAcceptTheRunningInstanceAfterHigherTokensWereSwept() {
        THREE.check(cluster -> {
            final var maps = cluster.openOnEach(node -> ReplicatedMap.open(node, "counts", SMALL));
            final var tables = cluster.openOnEach(node -> Locks.open(node, "orders"));
            final Instance running = startSingleton(cluster).get(0);
            final SharedMap<String, Long> map = maps.on(running.node());
            for (long order = 0; order < 40; order++) {
                final String key = "order " + order;
                try (Locks.Held held = (Locks.Held)
                        cluster.await(tables.on(running.node()).acquire(key, LockTable.Mode.EXCLUSIVE, LONG), LONG)) {
                    cluster.await(map.fencedBy(key, held.token()).put("last order", order), LONG);
                }
            }
            final Place ofNobody =
                    new Place(running.token().life(), running.token().index() + 1);
            expectStale(cluster, map.fencedBy("boss", ofNobody).put("count", 1L));

            cluster.await(map.fencedBy("boss", running.token()).put("count", 2L), LONG);

            assertThat(cluster.await(map.get("count"), LONG).map(Entry::value)).contains(2L);
        });
    }

    private static void expectStale(final SimulatedCluster cluster, final CompletionStage<?> call) {
        final Throwable failure = cluster.await(call.handle((result, thrown) -> thrown), LONG);
        assertThat(failure).hasCauseInstanceOf(StaleTokenException.class);
    }
}
