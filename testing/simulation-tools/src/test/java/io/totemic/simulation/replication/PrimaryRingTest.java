/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.replication;

import static io.totemic.lock.LockTable.Mode.EXCLUSIVE;
import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.totemic.TotemicSettings;
import io.totemic.config.ClusterConfig;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks.Attempt;
import io.totemic.lock.Locks.Held;
import io.totemic.lock.engine.LockType;
import io.totemic.protocol.QuorumLease;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.singleton.ClusterSingleton;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Quorum options that can make two parts quorate, and what is granted under them. */
@Tag("full")
@Tag("virtual")
final class PrimaryRingTest {
    private static final Duration A_WHILE = Duration.ofSeconds(15);

    private final Set<Integer> instances = new TreeSet<>();
    private SimulatedCluster cluster;
    private PerNode<LockTable.Command> tables;

    private void start(final SimulatedCluster given) {
        cluster = given;
        instances.clear();
        tables = cluster.spawnOnEach("table", node -> LockTable.create(node, "it"));
        cluster.spawnOnEach(
                "singleton",
                node -> ClusterSingleton.create(node, "it", () -> {
                    instances.add(node.self().value());
                    return Behaviors.receive(String.class)
                            .onSignal(PostStop.class, signal -> {
                                instances.remove(node.self().value());
                                return Behaviors.same();
                            })
                            .build();
                }));
        cluster.start().awaitOneRing().runFor(A_WHILE);
    }

    private Attempt acquire(final int node) {
        return cluster.await(LockType.handleOf(tables.on(node)).acquire("a", EXCLUSIVE, Duration.ZERO), A_WHILE);
    }

    private QuorumLease lease(final int node) {
        return cluster.await(cluster.totemic(node).quorum().lease(), A_WHILE);
    }

    private void expectPrimary(final int node) {
        assertThat(lease(node).isHeld()).isTrue();
        try (Held held = (Held) acquire(node)) {
            assertThat(held.isHeld()).isTrue();
        }
    }

    private void expectOnlyQuorate(final int node) {
        cluster.expectQuorate(node);
        assertThat(lease(node).isHeld()).isFalse();
        assertThat(acquire(node)).asString().contains("NOT_SERVING", "fencing: external");
        assertThat(instances).doesNotContain(node);
    }

    @SimulatedTest(nodes = 2, seeds = 3, totem = "quorum.two_node: 1")
    void shouldGrantNothingInEitherHalfOfTwoNodes(final SimulatedCluster given) {
        start(given);
        cluster.partition(nodes(1), nodes(2)).runFor(A_WHILE);
        expectOnlyQuorate(1);
        expectOnlyQuorate(2);
        cluster.join().runFor(A_WHILE);
        expectPrimary(2);
        assertThat(instances).hasSize(1);
    }

    @SimulatedTest(nodes = 2, seeds = 2, totem = "quorum.two_node: 1")
    void shouldGrantWhenAnOperatorVouchesForTheAbsent(final SimulatedCluster given) {
        start(given);
        cluster.crash(2).runFor(A_WHILE).totemic(1).quorum().setExpectedVotes(1);
        cluster.runFor(A_WHILE);
        expectPrimary(1);
    }

    @Test
    void shouldGrantWithExternalFencing() {
        Seeds.ofCluster(config("quorum.two_node = 1, totemic.fencing = external"))
                .count(2)
                .check(given -> {
                    start(given);
                    cluster.crash(2).runFor(A_WHILE);
                    expectPrimary(1);
                });
    }

    @Test
    void shouldHaveNoLeaseInHalvesWithoutAProvider() {
        Seeds.ofCluster(config("quorum.provider = none")).count(2).check(given -> {
            start(given);
            assertThat(lease(1).isHeld()).isTrue();
            cluster.partition(nodes(1), nodes(2)).runFor(A_WHILE).expectQuorate(1, 2);
            assertThat(lease(1).isHeld() || lease(2).isHeld()).isFalse();
            assertThat(acquire(1)).asString().contains("no quorum provider");
        });
    }

    private static ClusterConfig config(final String options) {
        return TotemicSettings.of(ConfigFactory.load(ConfigFactory.parseString("""
                totemic.node-id = 1
                totemic.cluster {
                  totem { cluster_name = two, secauth = off, token = 1000 }
                  nodelist.node = [{ nodeid = 1, ring0_addr = "127.0.0.1" }, { nodeid = 2, ring0_addr = "127.0.0.2" }]
                  %s
                }""".formatted(options))))
                .cluster();
    }

    @SimulatedTest(nodes = 5, seeds = 2, totem = "quorum.last_man_standing: 1")
    void shouldNotFollowTheLastManStanding(final SimulatedCluster given) {
        start(given);
        cluster.crash(4, 5).runFor(A_WHILE);
        expectPrimary(1);
        cluster.crash(3).partition(nodes(1, 2), nodes(3, 4, 5)).start().runFor(A_WHILE);
        expectOnlyQuorate(1);
        expectPrimary(3);
    }

    @Test
    void shouldBePrimaryWhenTheAbsentAreRemoved() {
        final String options = "quorum.expected_votes = 1";
        Seeds.ofCluster(config(options)).count(2).check(given -> {
            start(given);
            cluster.crash(1, 2);
            instances.clear();
            cluster.start(1).runFor(A_WHILE);
            expectOnlyQuorate(1);
            NodeServices.of(cluster.totemic(1))
                    .reconfigure(config(options + ", nodelist.node = [{ nodeid = 1, ring0_addr = \"127.0.0.1\" }]"));
            cluster.runFor(A_WHILE);
            expectPrimary(1);
        });
    }

    /** Half of the replicas cannot vouch for the queues, which begin anew. So the delay is counted from the ring. */
    @Test
    void shouldWaitForTheWholeDelayWithATieBreaker() {
        final String options = "quorum.auto_tie_breaker = 1";
        Seeds.ofCluster(config(options)).count(2).check(given -> {
            start(given);
            assertThat(acquire(2)).isInstanceOf(Held.class);
            cluster.all()
                    .forEach(node -> NodeServices.of(cluster.totemic(node.value()))
                            .reconfigure(config(options + ", totem.token = 5000")));
            cluster.runFor(A_WHILE).crash(2).awaitRing(A_WHILE, 1).runFor(Duration.ofSeconds(10));
            final CompletionStage<Attempt> early =
                    LockType.handleOf(tables.on(1)).acquire("a", EXCLUSIVE, Duration.ZERO);
            cluster.runFor(Duration.ofMillis(200));
            assertThat(early).isNotDone();
            ((Held) cluster.await(early, Duration.ofMillis(1_800))).close();
            cluster.runFor(Duration.ofMillis(200));
            expectPrimary(1);
        });
    }

    @Test
    void shouldFollowATakeoverDelayThatWasRaised() {
        final String options = """
                totem.token_coefficient = 0
                nodelist.node += { nodeid = 3, ring0_addr = "127.0.0.3" }""";
        Seeds.ofCluster(config(options)).count(2).check(given -> {
            start(given);
            assertThat(acquire(2)).isInstanceOf(Held.class);
            cluster.all()
                    .forEach(node -> NodeServices.of(cluster.totemic(node.value()))
                            .reconfigure(config(options + ", totem.token = 5000")));
            final CompletionStage<Attempt> waiting =
                    LockType.handleOf(tables.on(1)).acquire("a", EXCLUSIVE, Duration.ofHours(1));
            final Duration crashedAt = cluster.runFor(A_WHILE).crash(2).now();
            cluster.awaitRing(A_WHILE, 1, 3).runFor(Duration.ofMillis(500));
            assertThat(waiting.toCompletableFuture()).isNotDone();
            assertThat(cluster.await(waiting, A_WHILE)).isInstanceOf(Held.class);
            assertThat(cluster.now().minus(crashedAt).toMillis())
                    .as("token, consensus and a hold of 0.94 s, from a token that may arrive one hold after the crash")
                    .isBetween(11_000L, 12_900L);
        });
    }

    @SimulatedTest(nodes = 4, seeds = 2, totem = "quorum.auto_tie_breaker: 1")
    void shouldKeepTheTieBreakerWhereItWas(final SimulatedCluster given) {
        start(given);
        cluster.partition(nodes(1, 2), nodes(3, 4)).runFor(A_WHILE);
        expectPrimary(1);
        cluster.join().runFor(A_WHILE).partition(nodes(1), nodes(2, 3, 4)).runFor(A_WHILE);
        cluster.partition(nodes(1, 4), nodes(2, 3)).runFor(A_WHILE);
        expectOnlyQuorate(2);
    }

    @SimulatedTest(nodes = 3, seeds = 2, totem = "quorum.expected_votes: 1")
    void shouldNotTrustFewerExpectedVotesThanTheNodelistHas(final SimulatedCluster given) {
        start(given);
        cluster.partition(nodes(1), nodes(2, 3)).runFor(A_WHILE).restart(1).runFor(A_WHILE);
        expectOnlyQuorate(1);
        expectPrimary(2);
    }

    @SimulatedTest(nodes = 3, seeds = 5, totem = "token: 3000")
    void shouldWaitForALeaseThatARestartedNodeHasForgotten(final SimulatedCluster given) {
        start(given);
        cluster.partition(nodes(1, 2), nodes(3)).runFor(A_WHILE);
        final QuorumLease first = lease(1);
        final QuorumLease third = lease(3);
        cluster.crash(2).partition(nodes(1), nodes(2, 3)).start(2).awaitQuorum(3, A_WHILE);
        assertThat(first.isHeld()).as("while the others are quorate already").isTrue();
        cluster.runUntil(third::isHeld, A_WHILE);
        assertThat(first.isHeld()).isFalse();
    }
}
