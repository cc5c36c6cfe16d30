/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.client.Coordinator;
import io.totemic.client.TotemicClient;
import io.totemic.lock.LeaderElection;
import io.totemic.map.SharedMap;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.Keeping;
import io.totemic.spi.NodeServices;
import io.totemic.spi.ReplicaRegistry;
import io.totemic.topic.TopicSettings;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** The budget alone limits the number of states, and one that is idle costs nothing. */
@Tag("virtual")
final class ManyStatesTest {

    /** Room for the default lock table and 63 empty maps. */
    private static final long BUDGET = 4L << 20;

    private static final Duration SOON = Duration.ofSeconds(3);
    private static final Duration A_WHILE = Duration.ofSeconds(20);
    private static final String[] REFUSAL = {"which is new", "of 4 MiB", "totemic data destroy", "larger heap"};

    private static void start(final SimulatedCluster cluster) {
        cluster.openOnEach(node -> {
            NodeServices.of(node).budget().limitTo(BUDGET);
            return node;
        });
        cluster.start().awaitOneRing();
    }

    private static SharedMap<String, Long> tenant(final SimulatedCluster cluster, final int node, final int number) {
        return cluster.coordinator(node).map("tenant " + number, String.class, Long.class);
    }

    @SimulatedTest(seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldOpenMapsAsFarAsTheBudgetAllowsAndThenRefuseAtOnce(final SimulatedCluster cluster) {
        start(cluster);
        IntStream.of(1, 2, 3).forEach(cluster::coordinator);
        cluster.runFor(SOON);

        // All at once, so that the budget has heard of none of their replicas.
        final var writes = IntStream.range(0, 63)
                .mapToObj(number -> tenant(cluster, 1, number).put("k", 1L))
                .toList();
        assertThatThrownBy(() -> tenant(cluster, 1, 63)).hasMessageContainingAll(REFUSAL);
        writes.forEach(write -> cluster.await(write, A_WHILE));

        assertThatThrownBy(() -> tenant(cluster, 2, 63)).hasMessageContainingAll(REFUSAL);
        assertThat(IntStream.of(1, 2, 3))
                .allMatch(node -> cluster.coordinator(node).isReady());
        assertThat(LeaderElection.open(cluster.totemic(1), "although maps fill the budget"))
                .isNotNull();

        cluster.kill(1, 2, 3).start().awaitOneRing();
        final var reopened = IntStream.range(0, 63)
                .mapToObj(number -> tenant(cluster, 3, number))
                .toList();
        IntStream.of(1, 2).forEach(cluster::coordinator);
        reopened.forEach(map -> assertThat(cluster.await(map.get("k"), A_WHILE)).isPresent());

        cluster.await(reopened.get(0).destroy(), A_WHILE);
        cluster.await(reopened.get(1).destroy(), A_WHILE);
        cluster.runFor(SOON);
        cluster.await(tenant(cluster, 3, 63).put("k", 1L), A_WHILE);
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldOpenMoreElectionsThanTheirReserveHoldsBesideAFullMap(final SimulatedCluster cluster) {
        start(cluster);
        final SharedMap<String, String> map = cluster.coordinator(1).map("full", String.class, String.class);
        assertThatThrownBy(() -> IntStream.range(0, 500)
                        .forEach(key -> cluster.await(map.put("k" + key, "x".repeat(10_000)), A_WHILE)))
                .hasStackTraceContaining("FULL");

        IntStream.range(0, 40).forEach(number -> LeaderElection.open(cluster.totemic(1), "office " + number));

        assertThatThrownBy(() -> IntStream.range(40, 300)
                        .forEach(number -> LeaderElection.open(cluster.totemic(1), "office " + number)))
                .hasMessageContainingAll(REFUSAL);
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldRefuseAStateWhoseNameTheRingHasNoRoomFor(final SimulatedCluster cluster) {
        final NodeServices node = NodeServices.of(cluster.start().awaitOneRing().totemic(1));
        node.budget().limitTo(1L << 30);
        node.resources().newStates().prepare();
        cluster.runFor(SOON);

        assertThatThrownBy(() -> IntStream.range(0, 4_000)
                        .forEach(number -> node.registry().expect("x".repeat(124) + (1_000 + number))))
                .hasMessageContainingAll("3348 open states", "shorter names");
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldGiveReplicasMoreTimeOnlyWhileHundredsDoNotServe(final SimulatedCluster cluster) {
        final NodeServices node = NodeServices.of(cluster.start().awaitOneRing().totemic(1));
        final var replicas = IntStream.range(0, 400)
                .mapToObj(number -> node.registry().register("state " + number, null))
                .toList();
        assertThat(node.replicaTick(1)).isEqualTo(node.replicaDeadline().multipliedBy(3));
        assertThat(node.registry().unservedGroups()).hasSize(400);

        replicas.forEach(replica -> replica.status(true, ""));
        replicas.getFirst().stuck("it is lost");

        assertThat(node.replicaTick(1)).isEqualTo(node.replicaDeadline());
        assertThat(node.registry().unservedGroups()).containsExactly("state 0");
        replicas.forEach(ReplicaRegistry.Registration::close);
    }

    @SimulatedTest(seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldOpenItsFilesAFewAtATimeAndBeReadyOnlyWithAll(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        awaitReady(cluster, 1, 2, 3);
        IntStream.range(0, 80)
                .mapToObj(number -> tenant(cluster, 1, number).put("k", 1L))
                .toList()
                .forEach(write -> cluster.await(write, A_WHILE));

        cluster.runFor(SOON).kill(1, 2, 3).start(1).coordinator(1);
        cluster.runFor(Duration.ofSeconds(1));
        final NodeServices node = NodeServices.of(cluster.totemic(1));
        assertThat(node.registry().reasonOf(Keeping.KEEPERS)).contains("the keeper has yet to open 16 of its states");

        awaitReady(cluster.start(2, 3).awaitOneRing(), 1, 2, 3);
        assertThat(node.openStates().groups()).hasSize(81);
    }

    /** The messages that all actors handle meanwhile, those of timers included. */
    private static long workOf(final SimulatedCluster cluster, final Runnable step) {
        final long before = cluster.handledMessages();
        step.run();
        return cluster.handledMessages() - before;
    }

    private static void openStates(final SimulatedCluster cluster, final int from, final int to) {
        final Coordinator node = cluster.coordinator(1);
        IntStream.range(from, to)
                .boxed()
                .flatMap(number -> Stream.<CompletionStage<?>>of(
                        tenant(cluster, 1, number).put("k", 1L),
                        node.topic("events " + number, Long.class).setRetention(TopicSettings.of(Long.class)),
                        node.queue("jobs " + number, Long.class).counts()))
                .toList()
                .forEach(call -> cluster.await(call, A_WHILE));
        cluster.runFor(A_WHILE);
    }

    private static void awaitReady(final SimulatedCluster cluster, final int... nodes) {
        cluster.runUntil(
                () -> IntStream.of(nodes)
                        .allMatch(node -> cluster.coordinator(node).isReady()),
                A_WHILE);
    }

    @SimulatedTest(seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldDoNoWorkForIdleStates(final SimulatedCluster cluster) {
        cluster.keepOn(3).start().awaitOneRing().coordinator(2);
        final Runnable rest = () -> cluster.runFor(Duration.ofSeconds(35));
        openStates(cluster, 0, 1);
        final long ofFew = workOf(cluster, rest);

        openStates(cluster, 1, 21);

        assertThat(workOf(cluster, rest)).isLessThan(ofFew + 40);
    }

    @SimulatedTest(seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldWorkInProportionToItsStatesWhenItStartsOrTheRingChanges(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        awaitReady(cluster, 1, 2, 3);
        final Runnable change = () -> awaitReady(cluster.leave(3).awaitOneRing().runFor(SOON), 1, 2);
        final Runnable restart = () -> awaitReady(cluster.kill(1, 2).start().awaitOneRing(), 1, 2, 3);
        openStates(cluster, 0, 5);
        final long changeOfFew = workOf(cluster, change);
        final long restartOfFew = workOf(cluster, restart);

        openStates(cluster, 5, 20);

        assertThat(workOf(cluster, change)).isLessThan(4 * changeOfFew);
        assertThat(workOf(cluster, restart)).isLessThan(4 * restartOfFew);
    }

    @SimulatedTest(seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldGiveClientsTheSameRule(final SimulatedCluster cluster) {
        start(cluster.keepOn(1, 2, 3));
        final TotemicClient client = cluster.client(1, 2, 3).totemic();
        IntStream.range(0, 63)
                .mapToObj(number ->
                        client.map("tenant " + number, String.class, Long.class).get("k"))
                .toList()
                .forEach(read -> cluster.await(read, A_WHILE));

        assertThatThrownBy(() -> cluster.await(
                        client.map("more", String.class, Long.class).put("k", 1L), SOON))
                .hasMessageContaining("FULL")
                .hasMessageContainingAll(REFUSAL);
        cluster.runUntil(client.election("billing")::isLeader, A_WHILE);
    }
}
