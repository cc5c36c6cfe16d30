/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.keeper.Keeper;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.NodeServices;
import io.totemic.spi.ReplicaRegistry;
import io.totemic.spi.StateTypes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A simulated cluster of three, in which some nodes are keepers from each of their starts. */
public final class KeptCluster {

    static final Duration SOON = Duration.ofSeconds(2);
    static final Duration A_WHILE = Duration.ofSeconds(15);
    public static final String MAP = "totemic.map/it";
    static final MapSettings<String, String> IN_MEMORY =
            MapSettings.ofInMemory(String.class, String.class).withTimeout(Duration.ofSeconds(12));
    public static final MapSettings<String, String> DURABLE = IN_MEMORY.durable();

    private final SimulatedCluster cluster;
    private final ServicePerNode<Optional<Keeper>> keepers;

    /** Starts all nodes. */
    KeptCluster(final SimulatedCluster cluster, final int... keeperNodes) {
        this.cluster = cluster;
        keepers = cluster.openOnEach(node -> Optional.of(node)
                .filter(own -> SimulatedCluster.nodes(keeperNodes).contains(own.self()))
                .map(Keeper::start));
        cluster.start().awaitOneRing();
    }

    Keeper keeper(final int node) {
        return keepers.on(node).orElseThrow();
    }

    /** Durable with even seeds. */
    MapSettings<String, String> settings() {
        return cluster.seed() % 2 == 0 ? DURABLE : IN_MEMORY;
    }

    <K> ReplicatedMap<K, String> open(final int node, final MapSettings<K, String> settings) {
        return ReplicatedMap.open(cluster.totemic(node), "it", settings);
    }

    /** The map on nodes 1 and 2, with one entry. */
    List<ReplicatedMap<String, String>> filled(final MapSettings<String, String> settings) {
        final List<ReplicatedMap<String, String>> maps = List.of(open(1, settings), open(2, settings));
        cluster.await(maps.get(0).put("a", "first"), SOON);
        cluster.runFor(SOON);
        return maps;
    }

    /** Without the default lock table, which every keeper has. */
    List<ReplicaRegistry.Inspection> replicas(final int node) {
        return NodeServices.of(cluster.totemic(node)).registry().inspect().stream()
                .filter(replica -> !StateTypes.isDefault(replica.status().group()))
                .toList();
    }

    /** The only replica of this node. */
    ReplicaRegistry.Inspection replica(final int node) {
        assertThat(replicas(node)).hasSize(1);
        return replicas(node).get(0);
    }

    String reason(final int node) {
        return replica(node).status().reason();
    }

    boolean isReady(final int node) {
        return cluster.totemic(node).replicas().areServing();
    }

    List<String> files(final int node) {
        return cluster.await(
                NodeServices.of(cluster.totemic(node)).resources().files().names(), SOON);
    }

    void budget(final int node, final int mebibytes) {
        NodeServices.of(cluster.totemic(node)).budget().limitTo(mebibytes * 1024L * 1024);
    }
}
