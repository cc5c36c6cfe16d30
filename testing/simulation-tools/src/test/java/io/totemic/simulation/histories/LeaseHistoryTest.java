/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.SimulatedHost;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Leases on nodes that differ in timers, clocks and builds. */
@Tag("full")
@Tag("virtual")
final class LeaseHistoryTest {

    private static final Duration A_WHILE = Duration.ofSeconds(20);

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void shouldNeverHaveTwoLeases(final int nodes) {
        Seeds.ofNodes(nodes)
                .count(12)
                .check(cluster -> assertThat(new LeaseHistory(cluster).run()).isEmpty());
    }

    @SimulatedTest(
            nodes = 3,
            seeds = 2,
            totem = {"token: 2500", "totemic.silence: 400"})
    void shouldLeaveAHolderItsMarginWhenItMeetsARestartedNodeAgain(final SimulatedCluster cluster) {
        final ServicePerNode<Locks> locks = cluster.openOnEach(node -> Locks.open(node, "it"));
        cluster.partition(SimulatedCluster.nodes(1, 2))
                .start()
                .awaitRing(A_WHILE, 1, 2)
                .awaitQuorum(1, A_WHILE)
                .totemic(1)
                .quorum()
                .cancelWaitForAll();
        cluster.runFor(A_WHILE);
        final Locks.Held held =
                (Locks.Held) cluster.await(locks.on(1).acquire("a", LockTable.Mode.EXCLUSIVE, A_WHILE), A_WHILE);

        cluster.crash(2).partition(SimulatedCluster.nodes(2, 3)).start(2).runFor(Duration.ofMillis(1900));
        final CompletionStage<Locks.Attempt> next = locks.on(2).acquire("a", LockTable.Mode.EXCLUSIVE, A_WHILE);
        cluster.join().await(held.whenSuspended(), A_WHILE);
        cluster.runFor(Duration.ofSeconds(3));

        assertThat(next.toCompletableFuture()).isNotDone();
    }

    @SimulatedTest(nodes = 3, seeds = 1, totem = "token: 60000")
    void shouldSayThatLocksWaitForTheTimeoutsOfAnEarlierStart(final SimulatedCluster cluster) {
        final ServicePerNode<Locks> locks = cluster.openOnEach(node -> Locks.open(node, "it"));
        final List<SimulatedHost> hosts = List.of(cluster.host(1), cluster.host(2), cluster.host(3));
        cluster.start().awaitOneRing().runFor(Duration.ofSeconds(3)).crash(1, 2, 3);
        final ClusterSettings corrected = new ClusterSettings(3, new TreeMap<>(Map.of("token", "1000")), false);
        hosts.forEach(host -> host.edit(corrected.cluster()));
        cluster.start(1, 2).runFor(A_WHILE);

        assertThat(cluster.await(locks.on(1).acquire("a", LockTable.Mode.EXCLUSIVE, Duration.ZERO), A_WHILE))
                .asString()
                .contains("an absent node may have a quorum lease for another");
    }

    /** A restart and a merge begin a new life of the lock, in which a node that has stayed is first. */
    @Test
    void shouldLeaveAHolderItsMarginWhenTheLockBeginsAnew() {
        new Histories(HistoryKind.LEASES, 5).run(32, 1, outcome -> {
            assertThat(outcome.violations()).isEmpty();
            return true;
        });
    }
}
