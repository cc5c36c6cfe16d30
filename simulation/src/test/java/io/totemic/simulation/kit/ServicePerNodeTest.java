/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.TotemicNode;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.lock.LeaderElection;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.map.Entry;
import io.totemic.map.Lifetime;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.members.Members;
import io.totemic.simulation.junit.SimulatedTest;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("virtual")
final class ServicePerNodeTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static final class Shop {
        final ReplicatedMap<String, Integer> sold;
        final Locks locks;
        final LeaderElection election;
        final Members members;

        Shop(final TotemicNode node) {
            sold = ReplicatedMap.open(node, "sold", MapSettings.of(String.class, Integer.class));
            locks = Locks.open(node, "shop");
            election = LeaderElection.open(node, "shop");
            members = Members.open(node, Map.of("role", "shop"));
        }

        /** Completes with 0 if nothing was sold. */
        CompletionStage<Integer> sell() {
            return locks.acquire("till", LockTable.Mode.EXCLUSIVE, Duration.ofSeconds(30))
                    .thenCompose(attempt -> attempt instanceof Locks.Held held
                            ? sold.update("all", count -> count.orElse(0) + 1)
                                    .thenApply(Entry::value)
                                    .whenComplete((count, failure) -> held.close())
                            : CompletableFuture.completedFuture(0));
        }
    }

    @SimulatedTest(nodes = 3, seeds = 3)
    void shouldRunAServiceThroughAPartitionAndARestart(final SimulatedCluster cluster) {
        final ServicePerNode<Shop> shops = cluster.openOnEach(Shop::new);
        cluster.start().awaitOneRing();
        assertThat(cluster.await(shops.on(3).sell(), MINUTE)).isEqualTo(1);

        cluster.partition(SimulatedCluster.nodes(1, 2));
        assertThat(cluster.await(shops.on(3).sell(), MINUTE)).isZero();
        assertThat(cluster.await(shops.on(1).sell(), MINUTE)).isEqualTo(2);
        assertThat(shops.on(3).election.isLeader()).isFalse();
        assertThat(shops.on(1).election.isLeader())
                .isNotEqualTo(shops.on(2).election.isLeader());
        assertThat(cluster.await(shops.on(1).election.leaderName(), MINUTE)).isPresent();
        assertThat(cluster.await(shops.on(1).members.view(), MINUTE).having("role", "shop"))
                .hasSize(2);

        cluster.heal().restart(1, 2, 3).awaitOneRing();
        assertThat(cluster.await(shops.on(3).sell(), MINUTE)).isEqualTo(3);
    }

    @Test
    void shouldRunTheSameServiceOnARealNode() {
        try (EmbeddedNode node = EmbeddedNode.startAlone()) {
            assertThat(new Shop(node.totemic()).sell()).succeedsWithin(MINUTE).isEqualTo(1);
        }
    }

    @Tag("full")
    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldExpireAnEntryThatIsUpdatedWithoutPause(final SimulatedCluster cluster) {
        final ServicePerNode<Shop> shops = cluster.openOnEach(Shop::new);
        cluster.start().awaitOneRing().await(shops.on(1).sold.read(), MINUTE);
        final Duration began = cluster.now();
        int calls = 0;
        while (cluster.await(
                                shops.on(1 + calls % 3)
                                        .sold
                                        .updateKeepingTtl(
                                                "a", Lifetime.ttl(Duration.ofSeconds(2)), count -> count.orElse(0) + 1),
                                MINUTE)
                        .value()
                == calls + 1) {
            calls++;
            assertThat(cluster.now().minus(began)).isLessThan(Duration.ofSeconds(6));
        }
        assertThat(cluster.now().minus(began)).isGreaterThan(Duration.ofSeconds(2));
    }
}
