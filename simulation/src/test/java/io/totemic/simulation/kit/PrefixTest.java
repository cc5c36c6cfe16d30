/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import static io.totemic.lock.LockTable.Mode.EXCLUSIVE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.NamePrefix;
import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.lock.LeaderElection;
import io.totemic.lock.LockEngine;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.SharedMap;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.protocol.NodeId;
import io.totemic.queue.QueueSettings;
import io.totemic.queue.ReplicatedQueue;
import io.totemic.replicated.Place;
import io.totemic.roles.Redundancy;
import io.totemic.roles.Roles;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.schedule.Action;
import io.totemic.singleton.ClusterSingleton;
import io.totemic.spi.NodeServices;
import io.totemic.topic.ReplicatedTopic;
import io.totemic.topic.TopicSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;

/** A name means one thing, whichever call it enters by. */
final class PrefixTest {

    private static final NamePrefix SHOP = NamePrefix.of("shop/");
    private static final Duration A_WHILE = Duration.ofSeconds(60);
    private static final MapSettings<String, Long> NUMBERS = MapSettings.of(String.class, Long.class);
    private static final Place EARLIER = new Place(4, 1);
    private static final Place LATER = new Place(4, 2);

    private static Locks.Held take(final SimulatedCluster cluster, final Locks locks, final String key) {
        return (Locks.Held) cluster.await(locks.acquire(key, EXCLUSIVE, null), A_WHILE);
    }

    private static void setPrefix(final TotemicNode node, final NamePrefix prefix) {
        NodeServices.of(node).resources().prefix(prefix);
    }

    private static void assertFails(final SimulatedCluster cluster, final CompletionStage<?> call, final String text) {
        assertThatThrownBy(() -> cluster.await(call, A_WHILE)).hasStackTraceContaining(text);
    }

    @SimulatedTest(seeds = 1)
    void shouldGiveEachKindOfStateThePrefixOnce(final SimulatedCluster cluster) {
        cluster.usePrefix(SHOP).openOnEach(node -> {
            for (final String name : List.of("own", "../common")) {
                ReplicatedMap.open(node, name, NUMBERS);
                ReplicatedQueue.open(node, name, QueueSettings.of(String.class));
                ReplicatedTopic.open(node, name, TopicSettings.of(PayloadCodec.BYTES));
                LeaderElection.open(node, name);
                Locks.open(node, name);
                Roles.open(node, name, List.of("eu"), Redundancy.of(1, 0), new Roles.Listener() {});
                node.services().spawn(ClusterSingleton.create(node, name, () -> Behaviors.empty()), "singleton");
            }
            return node;
        });
        cluster.start()
                .awaitOneRing()
                .runUntil(() -> cluster.totemic(1).replicas().areServing(), A_WHILE);

        final List<String> expected = new ArrayList<>();
        for (final String kind : List.of(
                "map", "queue", "topic", "locks/totemic.leader", "locks", "locks/totemic.roles", "lock/singleton")) {
            expected.addAll(List.of("totemic." + kind + "/shop/own", "totemic." + kind + "/common"));
        }
        assertThat(cluster.totemic(1).replicas().status())
                .extracting(status -> status.group())
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    @SimulatedTest(seeds = 1)
    void shouldGiveNodesAndClientsOneLockForAKey(final SimulatedCluster cluster) {
        cluster.usePrefix(SHOP).keepOn(2, 3).start().awaitOneRing();
        final Locks locks = Locks.open(cluster.totemic(1), LockEngine.DEFAULT_TABLE);
        final var client = cluster.client().totemic();

        for (final String key : List.of("tea", "../rates")) {
            final Locks.Held held = take(cluster, locks, key);

            assertThat(held.key()).isEqualTo(client.lock(key).key()).isIn("shop/tea", "../rates");
            assertThat(cluster.await(client.acquire(key, EXCLUSIVE, Duration.ZERO), A_WHILE))
                    .isInstanceOf(Locks.NotHeld.class);
            assertThat(cluster.await(client.acquire(held.key(), EXCLUSIVE, Duration.ZERO), A_WHILE))
                    .isInstanceOf(Locks.NotHeld.class);
        }
        assertThat(cluster.await(client.acquire("../tea", EXCLUSIVE, A_WHILE), A_WHILE))
                .isInstanceOf(Locks.Held.class);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> LockTable.create(cluster.totemic(1), LockEngine.DEFAULT_TABLE))
                .withMessageContaining("use Locks.open");
    }

    @SimulatedTest(seeds = 1)
    void shouldGiveALockOneFenceHoweverItIsNamed(final SimulatedCluster cluster) {
        cluster.usePrefix(SHOP).start().awaitOneRing();
        final var node = cluster.coordinator(1);
        final SharedMap<String, Long> stock = node.map("stock", String.class, Long.class);
        final SharedMap<String, Long> ofClient = cluster.client().totemic().map("stock", String.class, Long.class);

        for (final String key : List.of("tea", "../rates")) {
            final var former =
                    (Locks.Held) cluster.await(cluster.client().totemic().acquire(key, EXCLUSIVE, null), A_WHILE);
            cluster.await(ofClient.fencedBy(key, former.token()).put(key, 10L), A_WHILE);
            former.close();
            cluster.await(
                    cluster.startThread(1, "seller", totemic -> {
                        final var lock = totemic.lock(key);
                        lock.lock();
                        try {
                            stock.asMap(lock).put(key, 8L);
                            stock.fencedBy(lock).asMap().put(key, 7L);
                        } finally {
                            lock.unlock();
                        }
                    }),
                    A_WHILE);

            for (final SharedMap<String, Long> map : List.of(stock, ofClient)) {
                assertFails(cluster, map.fencedBy(key, former.token()).put(key, 9L), "StaleTokenException");
                assertFails(cluster, map.fencedBy(former.key(), former.token()).put(key, 9L), "StaleTokenException");
            }
        }
    }

    @SimulatedTest(seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldSweepTheFencesOfLocksInAnyTable(final SimulatedCluster cluster) {
        final var tables = cluster.usePrefix(SHOP)
                .openOnEach(node -> List.of(Locks.open(node, "orders"), Locks.open(node, LockEngine.DEFAULT_TABLE)));
        final var maps = cluster.openOnEach(node -> ReplicatedMap.open(node, "orders", NUMBERS.withLimitBytes(8_000)));
        cluster.start().awaitOneRing();

        for (int order = 0; order < 100; order++) {
            try (Locks.Held held = take(cluster, tables.on(1).get(order % 2), "order " + order)) {
                cluster.await(
                        maps.on(1).fencedBy("order " + order, held.token()).put("last", (long) order), A_WHILE);
            }
        }

        assertThat(maps.on(1).local().get("last").orElseThrow().value()).isEqualTo(99L);
    }

    /** Release 0.6 gave the name of a fence no prefix, just as a node without one does. */
    @SimulatedTest(seeds = 1)
    void shouldKeepUsingAFenceThatWasStoredUnderItsBareName(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        final SharedMap<String, Long> old = cluster.coordinator(1).map("shop/stock", String.class, Long.class);
        cluster.await(old.fencedBy("tea", LATER).put("tea", 7L), A_WHILE);
        // The fence stands for one of release 0.6, which each replica has had since the upgrade at the latest.
        cluster.runFor(Duration.ofSeconds(1));
        setPrefix(cluster.totemic(2), SHOP);
        final SharedMap<String, Long> onNode = ReplicatedMap.open(cluster.totemic(2), "stock", NUMBERS);
        final SharedMap<String, Long> onClient =
                cluster.usePrefix(SHOP).client().totemic().map("stock", String.class, Long.class);

        for (final SharedMap<String, Long> map : List.of(onNode, onClient)) {
            assertFails(cluster, map.fencedBy("tea", EARLIER).put("tea", 9L), "StaleTokenException");
            assertFails(cluster, map.fencedBy("shop/tea", EARLIER).put("tea", 9L), "StaleTokenException");
        }
        cluster.await(onClient.fencedBy("shop/tea", new Place(4, 3)).put("tea", 6L), A_WHILE);
        assertFails(cluster, old.fencedBy("tea", LATER).put("tea", 9L), "StaleTokenException");
    }

    @SimulatedTest(seeds = 1)
    @MixedWith(Level.V0_6)
    void shouldExcludeTheHoldersOfANodeOfRelease06(final SimulatedCluster cluster) {
        cluster.act(new Action.Build(NodeId.of(1), Level.V0_6)).start().awaitOneRing();
        final SharedMap<String, Long> old = cluster.coordinator(1).map("shop/stock", String.class, Long.class);
        final var elections = cluster.openOnEach(node -> LeaderElection.open(node, "boss"));
        cluster.runUntil(
                () -> cluster.all().asList().stream()
                        .anyMatch(node -> elections.on(node.value()).isLeader()),
                A_WHILE);
        final TotemicNode upgraded = cluster.totemic(2);
        setPrefix(upgraded, SHOP);

        final LeaderElection second = LeaderElection.open(upgraded, "boss");
        final SharedMap<String, Long> stock = ReplicatedMap.open(upgraded, "stock", NUMBERS);
        cluster.await(stock.fencedBy("tea", LATER).put("tea", 7L), A_WHILE);
        cluster.await(stock.fencedBy("../rates", LATER).put("rate", 7L), A_WHILE);
        cluster.runFor(Duration.ofSeconds(20));

        assertFails(cluster, old.fencedBy("tea", EARLIER).put("tea", 9L), "StaleTokenException");
        assertFails(cluster, old.fencedBy("rates", EARLIER).put("rate", 9L), "StaleTokenException");
        assertThat(second.isLeader()).isFalse();
        assertThat(upgraded.replicas().status())
                .anyMatch(status -> !status.isServing() && status.reason().contains("\"../boss\""));
    }

    @SimulatedTest(seeds = 1)
    @MixedWith(Level.V0_6)
    void shouldRefuseTheFirstWriteOfAFormerHolderOnRelease06AfterItsReturn(final SimulatedCluster cluster) {
        cluster.act(new Action.Build(NodeId.of(1), Level.V0_6)).start().awaitOneRing();
        final SharedMap<String, Long> old = cluster.coordinator(1).map("shop/stock", String.class, Long.class);
        setPrefix(cluster.totemic(2), SHOP);
        final SharedMap<String, Long> stock = ReplicatedMap.open(cluster.totemic(2), "stock", NUMBERS);
        cluster.await(stock.put("tea", 10L), A_WHILE);

        cluster.partition(SimulatedCluster.nodes(1), SimulatedCluster.nodes(2, 3))
                .runFor(Duration.ofSeconds(15));
        cluster.await(stock.fencedBy("tea", LATER).put("tea", 7L), A_WHILE);
        cluster.heal().awaitOneRing();

        assertFails(cluster, old.fencedBy("tea", EARLIER).put("tea", 9L), "StaleTokenException");
    }

    @SimulatedTest(seeds = 2)
    void shouldNotHideDataBehindANewPrefix(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        cluster.await(
                cluster.coordinator(1).map("prices", String.class, Long.class).put("tea", 350L), A_WHILE);
        cluster.await(cluster.coordinator(1).queue("mails", String.class).put("hello"), A_WHILE);
        cluster.crash(1, 2, 3).usePrefix(SHOP).start(1);
        final var node = cluster.coordinator(1);
        final SharedMap<String, Long> hiding = node.map("prices", String.class, Long.class);
        cluster.start(2, 3);

        assertFails(cluster, hiding.get("tea"), "name it \"../prices\"");
        assertFails(cluster, node.queue("mails", String.class).put("again"), "name it \"../mails\"");
        assertThat(cluster.await(node.map("../prices", String.class, Long.class).get("tea"), A_WHILE))
                .isPresent();

        hiding.close();
        cluster.runFor(Duration.ofSeconds(2));
        cluster.await(node.map("shop/prices", String.class, Long.class).put("tea", 400L), A_WHILE);
        final var copy = cluster.coordinator(2).map("prices", String.class, Long.class);
        assertThat(cluster.await(copy.get("tea"), A_WHILE).orElseThrow().value())
                .isEqualTo(400L);
    }
}
