/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.memory.Headroom;
import io.totemic.protocol.NodeId;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.spi.NodeServices;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** Nodes whose states are large for their heap. Each value begins with the number of its write. */
@Tag("full")
@Tag("virtual")
final class SmallHeapTest {

    private static final long HEAP_BYTES = 3 << 20;
    private static final int MAPS = 2;
    private static final int KEYS = 25;
    private static final int VALUE_BYTES = 16_000;
    private static final Duration A_WHILE = Duration.ofSeconds(30);
    private static final MapSettings<Integer, byte[]> DURABLE = MapSettings.of(Integer.class, byte[].class);

    private final Map<List<Integer>, Integer> confirmed =
            new TreeMap<>((a, b) -> a.toString().compareTo(b.toString()));
    private SimulatedCluster cluster;
    private ServicePerNode<List<ReplicatedMap<Integer, byte[]>>> maps;
    private int writes;
    private boolean isWriting;
    private long mostBacklogBytes;

    private void fill(final SimulatedCluster simulated) {
        cluster = simulated;
        confirmed.clear();
        mostBacklogBytes = 0;
        maps = cluster.openOnEach(node -> {
            NodeServices.of(node).resources().headroom(new Headroom(HEAP_BYTES));
            return IntStream.range(0, MAPS)
                    .mapToObj(map -> ReplicatedMap.open(node, "map " + map, DURABLE))
                    .toList();
        });
        cluster.start().awaitOneRing();
        for (int i = 0; i < MAPS * KEYS; i++) {
            cluster.await(write(i % MAPS, i / MAPS), A_WHILE);
        }
    }

    private CompletableFuture<Void> write(final int map, final int key) {
        final int number = ++writes;
        return maps.on(1)
                .get(map)
                .put(key, ByteBuffer.allocate(VALUE_BYTES).putInt(number).array())
                .thenRun(() -> confirmed.merge(List.of(map, key), number, Math::max))
                .toCompletableFuture();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a write that fails ends its chain
    private void keepWriting(final int map, final int key) {
        if (isWriting) {
            write(map, key).thenRun(() -> keepWriting(map, key));
        }
        if (cluster.view(3).isUp()) {
            mostBacklogBytes = Math.max(mostBacklogBytes, headroomOn(3).backlogs.totalBytes());
        }
    }

    private void startWriters() {
        isWriting = true;
        IntStream.range(0, 4 * MAPS).forEach(i -> keepWriting(i % MAPS, i / MAPS));
    }

    private Headroom headroomOn(final int node) {
        return NodeServices.of(cluster.totemic(node)).resources().headroom();
    }

    private void assertComplete(final int node) {
        confirmed.forEach((place, number) -> {
            final byte[] value = cluster.await(maps.on(node).get(place.get(0)).get(place.get(1)), A_WHILE)
                    .orElseThrow()
                    .value();
            assertThat(ByteBuffer.wrap(value).getInt()).as("%s", place).isGreaterThanOrEqualTo(number);
        });
        cluster.runFor(Duration.ofSeconds(3));
        assertThat(List.of(1, 2, 3)).allSatisfy(each -> {
            assertThat(headroomOn(each).backlogs.totalBytes()).isZero();
            assertThat(headroomOn(each).copies.totalBytes()).isZero();
        });
    }

    @SimulatedTest(seeds = 3)
    void shouldReceiveAllStatesWhileWritersOutrunItsMemory(final SimulatedCluster simulated) {
        fill(simulated);
        cluster.kill(3).loseDisk(3).awaitRing(A_WHILE, 1, 2);
        cluster.start(3).awaitOneRing();
        startWriters();

        cluster.runUntil(cluster.totemic(3).replicas()::areServing, Duration.ofSeconds(5));

        isWriting = false;
        assertThat(mostBacklogBytes).isBetween(HEAP_BYTES / 40, HEAP_BYTES / 5);
        assertComplete(3);
    }

    @SimulatedTest(seeds = 1)
    void shouldNotQueueEntriesForASlowDiskWithoutBound(final SimulatedCluster simulated) {
        fill(simulated);
        cluster.act(new Action.SlowDisk(NodeId.of(3), Duration.ofSeconds(2).toNanos()));
        final int before = writes;
        startWriters();
        cluster.runUntil(() -> writes > before + 200, A_WHILE);
        isWriting = false;

        assertThat(mostBacklogBytes).isBetween(HEAP_BYTES / 40, HEAP_BYTES / 10);
        cluster.heal().runFor(Duration.ofSeconds(5)).crash(1, 2, 3).start().awaitOneRing();
        assertComplete(3);
    }

    @SimulatedTest(seeds = 4)
    void shouldSurvivePowerFailuresBetweenThePiecesOfAFile(final SimulatedCluster simulated) {
        fill(simulated);
        for (int i = 0; i < 3; i++) {
            // After a start, the states load their files in turn, and then write them anew.
            cluster.crash(1, 2, 3).start().awaitOneRing();
            cluster.runFor(Duration.ofNanos(cluster.random().nextLong(15_000_000)));
        }
        assertComplete(2);
    }
}
