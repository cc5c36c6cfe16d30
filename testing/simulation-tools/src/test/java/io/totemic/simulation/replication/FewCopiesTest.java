/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.replication;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** A map in memory whose only replica is shown to be the most recent one by a node that keeps no copy. */
final class FewCopiesTest {
    private static final Duration A_WHILE = Duration.ofSeconds(4);
    private static final Duration LIMIT = Duration.ofSeconds(40);

    private SimulatedCluster cluster;

    private ReplicatedMap<String, String> open(final int node) {
        return ReplicatedMap.open(
                cluster.totemic(node),
                "orders",
                MapSettings.ofInMemory(String.class, String.class).withTimeout(A_WHILE));
    }

    /** Node 3 is restarted and does not open the map, and node 2 is cut off. Returns the maps of nodes 1 and 2. */
    private List<ReplicatedMap<String, String>> leaveOneCopy(final SimulatedCluster simulated) {
        cluster = simulated.start();
        final List<ReplicatedMap<String, String>> maps = List.of(open(1), open(2), open(3));
        cluster.awaitOneRing().await(maps.get(0).put("key", "old"), LIMIT);
        cluster.leave(3)
                .start(3)
                .awaitOneRing()
                .runFor(A_WHILE)
                .partition(nodes(1, 3))
                .runFor(A_WHILE);
        return maps;
    }

    private String valueIn(final ReplicatedMap<String, String> map) {
        return cluster.await(map.get("key"), LIMIT).orElseThrow().value();
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldConfirmNothingUntilAMajorityHasTheState(final SimulatedCluster simulated) {
        final List<ReplicatedMap<String, String>> maps = leaveOneCopy(simulated);

        final Throwable refusal =
                cluster.await(maps.get(0).put("key", "lost").handle((done, failure) -> failure), LIMIT);
        assertThat(refusal)
                .hasMessageContaining("too few replicas are here")
                .hasMessageContaining("nodes 2 3 have none");

        open(3);
        cluster.await(maps.get(0).put("key", "new"), LIMIT);
        cluster.crash(1).loseDisk(1).heal().awaitOneRing();
        assertThat(valueIn(maps.get(1))).isEqualTo("new");
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldServeFromOneCopyIfAnOperatorAcceptsThat(final SimulatedCluster simulated) {
        final ReplicatedMap<String, String> alone = leaveOneCopy(simulated).get(0);

        assertThat(cluster.await(cluster.totemic(1).replicas().forceRecovery("totemic.map/orders"), LIMIT))
                .isTrue();

        assertThat(valueIn(alone)).isEqualTo("old");
    }

    @SimulatedTest(nodes = 5, seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldPassTheStateOnMeanwhile(final SimulatedCluster simulated) {
        cluster = simulated.start().awaitOneRing();
        final List<ReplicatedMap<String, String>> maps = List.of(open(1), open(2), open(3), open(4), open(5));
        cluster.await(maps.get(0).put("key", "old"), LIMIT);
        for (int node = 2; node <= 5; node++) {
            cluster.kill(node).start(node).awaitOneRing().runFor(A_WHILE);
        }

        open(2);
        cluster.runFor(A_WHILE).kill(1).awaitOneRing();
        open(3);

        assertThat(valueIn(open(4))).isEqualTo("old");
    }
}
