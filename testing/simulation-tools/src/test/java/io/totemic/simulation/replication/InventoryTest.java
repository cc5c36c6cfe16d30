/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.node.InventoryGroup;
import io.totemic.protocol.NodeId;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.spi.NodeServices;
import io.totemic.storage.FileInventory;
import io.totemic.storage.RecordFiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** What a backup learns about the files of the members. */
final class InventoryTest {

    private static final String ORDERS = RecordFiles.nameOf("totemic.map/orders");
    private static final Duration SOON = Duration.ofSeconds(1);

    private final List<Runnable> deadlines = new ArrayList<>();

    /** Nodes 1 and 2 have the file of a map that is not open, and node 3 has lost its disk. */
    private void start(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        final List<ReplicatedMap<String, String>> maps = IntStream.rangeClosed(1, 3)
                .mapToObj(node ->
                        ReplicatedMap.open(cluster.totemic(node), "orders", MapSettings.of(String.class, String.class)))
                .toList();
        cluster.await(maps.get(0).put("a", "b"), Duration.ofSeconds(10));
        cluster.runFor(SOON).crash(1, 2, 3).loseDisk(3).start();
        IntStream.rangeClosed(1, 3).forEach(node -> InventoryGroup.attach(cluster.totemic(node), deadlines::add));
        cluster.awaitOneRing().runFor(SOON);
    }

    @SimulatedTest(seeds = 3)
    void shouldKnowFilesThatNobodyHasOpened(final SimulatedCluster cluster) {
        start(cluster);

        final FileInventory inventory =
                cluster.await(NodeServices.of(cluster.totemic(3)).resources().inventory(), SOON);

        assertThat(inventory.files()).containsExactly(Map.entry(ORDERS, SimulatedCluster.nodes(1, 2)));
        assertThat(inventory.silent().isEmpty()).isTrue();
    }

    @SimulatedTest(seeds = 3)
    void shouldNameNodesWhoseDiskHangsOrThatLeaveMeanwhile(final SimulatedCluster cluster) {
        start(cluster);
        cluster.act(new Action.SlowDisk(NodeId.of(1), Duration.ofMinutes(1).toNanos()));
        cluster.act(new Action.SlowDisk(NodeId.of(2), Duration.ofMinutes(1).toNanos()));

        final CompletableFuture<FileInventory> inventory =
                NodeServices.of(cluster.totemic(3)).resources().inventory();
        cluster.runFor(SOON).kill(2).runFor(Duration.ofSeconds(5));
        assertThat(inventory).isNotDone();
        deadlines.forEach(Runnable::run);

        assertThat(cluster.await(inventory, SOON).silent()).isEqualTo(SimulatedCluster.nodes(1, 2));
    }
}
