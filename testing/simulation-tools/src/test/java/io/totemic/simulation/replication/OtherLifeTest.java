/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.replication;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.protocol.NodeId;
import io.totemic.simulation.SimulatedHost;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.junit.jupiter.api.Tag;

/** Files that name the identity of the cluster, but belong to another history of the map. */
final class OtherLifeTest {
    private static final Duration A_WHILE = Duration.ofSeconds(4);
    private static final Duration LIMIT = Duration.ofSeconds(40);
    private static final MapSettings<String, String> DURABLE = MapSettings.of(String.class, String.class);

    private SimulatedCluster cluster;
    private ServicePerNode<ReplicatedMap<String, String>> maps;

    private void begin(final SimulatedCluster simulated) {
        cluster = simulated;
        List.of(1, 2, 3).forEach(cluster::host);
        maps = cluster.openOnEach(node -> ReplicatedMap.open(node, "orders", DURABLE));
    }

    /** Begins a life with this value, and returns the directories of the stopped nodes. They keep only rosters. */
    private List<SortedMap<String, byte[]>> live(final String value) {
        cluster.start().await(maps.on(1).put("key", value), LIMIT);
        cluster.runFor(A_WHILE).kill(1, 2, 3);
        final List<SortedMap<String, byte[]>> directories = new ArrayList<>();
        for (int node = 1; node <= 3; node++) {
            directories.add(cluster.host(node).copyDirectory());
            final SortedMap<String, byte[]> rest = cluster.host(node).copyDirectory();
            rest.keySet().removeIf(name -> name.startsWith(SimulatedHost.REPLICAS) || name.startsWith("lives"));
            cluster.host(node).putDirectory(rest);
        }
        return directories;
    }

    private String valueOn(final int node) {
        return cluster.await(maps.on(node).get("key"), LIMIT).orElseThrow().value();
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    @Tag("full")
    @Tag("virtual")
    void shouldNotMakeAMajorityOfAnOutdatedReplica(final SimulatedCluster simulated) {
        begin(simulated);
        final SortedMap<String, byte[]> foreign = live("foreign").get(2);
        cluster.start().await(maps.on(1).put("key", "old"), LIMIT);
        cluster.partition(nodes(1, 3)).runFor(A_WHILE).await(maps.on(1).put("key", "new"), LIMIT);
        cluster.kill(3).host(3).putDirectory(foreign);

        cluster.partition(nodes(2, 3)).start(3).runFor(A_WHILE).expectQuorate(2, 3);

        assertThat(cluster.totemic(2).replicas().areServing()).isFalse();
        cluster.heal().awaitOneRing();
        assertThat(valueOn(2)).isEqualTo("new");
    }

    /**
     * The majority of the earlier life says nothing about a life that an operator has begun on fewer nodes. In seed 1,
     * the last round of the first start is opened with an identity that is not settled yet.
     */
    @SimulatedTest(nodes = 5, seeds = 2)
    @Tag("full")
    @Tag("virtual")
    void shouldNotOverruleAForcedRecoveryOnOtherNodes(final SimulatedCluster simulated) {
        List.of(4, 5).forEach(simulated::host);
        begin(simulated);
        cluster.start().await(maps.on(1).put("key", "old"), LIMIT);
        cluster.runFor(A_WHILE).kill(1, 2, 3, 4, 5).start(1, 2).runFor(A_WHILE);
        cluster.act(new Action.SetExpectedVotes(NodeId.of(1), 2)).runFor(A_WHILE);
        cluster.await(cluster.totemic(1).replicas().forceRecovery("totemic.map/orders"), LIMIT);
        cluster.await(maps.on(1).put("key", "recovered"), LIMIT);

        cluster.runFor(A_WHILE).kill(1, 2).partition(nodes(1, 3, 4, 5)).start(1).runFor(Duration.ofMillis(100));
        cluster.start(3, 4, 5).runFor(A_WHILE).heal().start(2).runFor(A_WHILE);

        assertThat(valueOn(3)).isEqualTo("recovered");
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    @Tag("full")
    @Tag("virtual")
    void shouldNotReplaceTheStateOfAMajorityAlthoughItIsLater(final SimulatedCluster simulated) {
        begin(simulated);
        final List<SortedMap<String, byte[]>> own = live("own");
        own.set(2, live("foreign").get(2));
        List.of(1, 2, 3).forEach(node -> cluster.host(node).putDirectory(own.get(node - 1)));

        cluster.start(1, 3).runFor(A_WHILE).expectQuorate(1, 3);
        assertThat(cluster.totemic(1).replicas().areServing()).isFalse();
        cluster.start(2).runFor(A_WHILE);

        assertThat(valueOn(3)).isEqualTo("own");
        assertThat(cluster.host(3).copyDirectory().keySet()).anyMatch(name -> name.endsWith(".superseded"));
    }
}
