/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static io.totemic.lock.LockTable.Mode.EXCLUSIVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.lock.Locks.Attempt;
import io.totemic.lock.Locks.Held;
import io.totemic.lock.engine.LockType;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.protocol.NodeId;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.singleton.ClusterSingleton;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;

/** A new cluster grants nothing until it knows that no absent node runs a cluster of its own. */
@Tag("virtual")
final class FirstLockTest {
    private static final Duration A_WHILE = Duration.ofSeconds(15);

    private final Set<Integer> singletons = new TreeSet<>();
    private SimulatedCluster cluster;
    private PerNode<LockTable.Command> tables;

    private void prepare(final SimulatedCluster given) {
        cluster = given;
        singletons.clear();
        tables = cluster.spawnOnEach("table", node -> LockTable.create(node, "it"));
        cluster.spawnOnEach(
                "singleton",
                node -> ClusterSingleton.create(node, "it", () -> {
                    singletons.add(node.self().value());
                    return Behaviors.receive(String.class)
                            .onSignal(PostStop.class, signal -> {
                                singletons.remove(node.self().value());
                                return Behaviors.same();
                            })
                            .build();
                }));
    }

    /** Starts these nodes with a nodelist of so many. */
    private void start(final int listed, final int... nodes) {
        final int[] votes = new int[listed];
        Arrays.fill(votes, 1);
        Arrays.stream(nodes)
                .forEach(node ->
                        cluster.host(node).edit(ClusterFile.of("shop", votes).config()));
        cluster.start(nodes).runFor(A_WHILE);
    }

    private Attempt acquire(final int node) {
        return cluster.await(LockType.handleOf(tables.on(node)).acquire("a", EXCLUSIVE, Duration.ZERO), A_WHILE);
    }

    private boolean hasLease(final int node) {
        return cluster.await(cluster.totemic(node).quorum().lease(), A_WHILE).isHeld();
    }

    private void expectGrant(final int node) {
        assertThat(acquire(node)).isInstanceOfSatisfying(Held.class, Held::close);
    }

    private void expectGrantAfterRestartOf(final int... nodes) {
        cluster.runFor(Duration.ofSeconds(1)).up().forEach(node -> cluster.kill(node.value()));
        cluster.start(nodes).runFor(A_WHILE);
        expectGrant(nodes[0]);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldWaitForAllOnlyOnceAndSayForWhom(final SimulatedCluster given) {
        prepare(given);
        start(3, 1, 2);
        cluster.restart(1, 2).runFor(A_WHILE).expectQuorate(1, 2);

        assertThat(hasLease(1)).isFalse();
        assertThat(singletons).isEmpty();
        assertThat(acquire(1)).asString().contains("node 3 has not joined", "cancelWaitForAll()");

        start(3, 3);
        assertThat(singletons).hasSize(1);
        expectGrantAfterRestartOf(2, 3);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldBeginWhenAnOperatorCancelsTheWait(final SimulatedCluster given) {
        prepare(given);
        start(3, 1, 2);
        cluster.totemic(2).quorum().cancelWaitForAll();
        cluster.runFor(A_WHILE);

        expectGrant(1);
        assertThat(singletons).hasSize(1);
        expectGrantAfterRestartOf(1, 2);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldBeginWhenAnOperatorGivesUpTheAbsentNode(final SimulatedCluster given) {
        prepare(given);
        start(3, 1, 2);
        cluster.totemic(2).quorum().setExpectedVotes(2);
        cluster.runFor(A_WHILE);

        expectGrant(1);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldLetClientsWaitToo(final SimulatedCluster given) {
        final SimulatedClient client =
                given.keepOn(1, 2, 3).start(1, 2).runFor(A_WHILE).client(1, 2);
        final CompletableFuture<?> first =
                client.totemic().acquire("a", EXCLUSIVE, null).toCompletableFuture();
        given.runFor(A_WHILE);
        assertThat(first.isDone() && !first.isCompletedExceptionally()).isFalse();

        given.start(3).runFor(A_WHILE);
        assertThat(given.await(client.totemic().acquire("b", EXCLUSIVE, null), A_WHILE.multipliedBy(2)))
                .isInstanceOf(Locks.Held.class);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    @MixedWith(Level.V0_6)
    void shouldNotBeginToWaitAfterAnUpgrade(final SimulatedCluster given) {
        prepare(given);
        cluster.all().forEach(node -> cluster.act(new Action.Build(node, Level.V0_6)));
        start(3, 1, 2);
        expectGrant(1);

        cluster.act(new Action.Build(NodeId.of(1), Level.CURRENT)).act(new Action.Build(NodeId.of(2), Level.CURRENT));
        expectGrantAfterRestartOf(1, 2);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldGrowFromOneNodeByADeploy(final SimulatedCluster given) {
        grow(given, 1, 3);
    }

    /** The first old node that restarts meets a majority of added ones, while the other two still serve. */
    @SimulatedTest(nodes = 7, seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldGrowFromThreeNodesByADeploy(final SimulatedCluster given) {
        grow(given, 3, 7);
    }

    private void grow(final SimulatedCluster given, final int before, final int after) {
        prepare(given);
        final ServicePerNode<ReplicatedMap<String, String>> maps = cluster.openOnEach(
                node -> ReplicatedMap.open(node, "numbers", MapSettings.of(String.class, String.class)));
        final int[] old = IntStream.rangeClosed(1, before).toArray();
        final int[] added = IntStream.rangeClosed(before + 1, after).toArray();
        start(before, old);
        cluster.await(maps.on(1).put("invoice", "1000"), A_WHILE);

        start(after, added);
        assertThat(acquire(after)).isNotInstanceOf(Held.class);
        expectGrant(1);
        for (final int node : old) {
            // The restarted nodes reach the added ones first.
            cluster.leave(node)
                    .partition(SimulatedCluster.nodes(
                            IntStream.concat(IntStream.rangeClosed(1, node), Arrays.stream(added))
                                    .toArray()));
            start(after, node);
            assertThat(singletons).hasSizeLessThan(2);
            cluster.join();
        }

        expectGrant(after);
        assertThat(cluster.await(maps.on(after).get("invoice"), A_WHILE))
                .asString()
                .contains("1000");
    }
}
