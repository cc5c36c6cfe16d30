/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.map.Lifetime;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.engine.MapType;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.core.NewLife;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** Three nodes of the builder, each of which keeps the states that its application does not have open. */
@Tag("full")
@Tag("virtual")
final class KeepingNodesTest {

    private static final Duration SOON = Duration.ofSeconds(3);
    private static final Duration A_WHILE = Duration.ofSeconds(20);
    private static final MapSettings<String, String> IN_MEMORY = MapSettings.ofInMemory(String.class, String.class);
    private static final MapSettings<String, String> DURABLE = IN_MEMORY.durable();

    private static void start(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing().coordinator(1);
    }

    private static ReplicatedMap<String, String> open(
            final SimulatedCluster cluster, final int node, final MapSettings<String, String> settings) {
        return ReplicatedMap.open(cluster.totemic(node), "it", settings);
    }

    private static List<String> holders(final SimulatedCluster cluster) {
        return cluster.await(cluster.totemic(1).groups(), SOON).getOrDefault(KeptCluster.MAP, List.of()).stream()
                .map(GroupMember::toString)
                .toList();
    }

    private static List<String> files(final SimulatedCluster cluster, final int node) {
        return cluster.await(
                NodeServices.of(cluster.totemic(node)).resources().files().names(), SOON);
    }

    private static void restartAll(final SimulatedCluster cluster) {
        cluster.kill(1, 2, 3).start().awaitOneRing().runFor(SOON);
    }

    private static boolean areAllReady(final SimulatedCluster cluster) {
        return IntStream.of(1, 2, 3).allMatch(node -> cluster.coordinator(node).isReady());
    }

    @SimulatedTest(seeds = 3)
    void shouldServeWhatOneNodeOpensAndKeepItThroughARestartOfAll(final SimulatedCluster cluster) {
        start(cluster);
        cluster.await(cluster.coordinator(1).queue("mails", String.class).put("first"), SOON);
        cluster.await(cluster.coordinator(1).topic("news", String.class).publish("", "first"), SOON);
        cluster.await(open(cluster, 1, DURABLE).put("a", "first"), SOON);

        restartAll(cluster);

        assertThat(areAllReady(cluster)).isTrue();
        assertThat(files(cluster, 3)).hasSize(3);
        cluster.kill(1);
        assertThat(cluster.await(
                                cluster.coordinator(2)
                                        .queue("mails", String.class)
                                        .counts(),
                                A_WHILE)
                        .ready())
                .isOne();
        assertThat(cluster.await(open(cluster, 3, DURABLE).get("a"), A_WHILE)).isPresent();
    }

    @SimulatedTest(seeds = 2)
    void shouldKeepOneReplicaWhileHandlesComeAndGo(final SimulatedCluster cluster) {
        start(cluster);
        cluster.await(open(cluster, 1, DURABLE).put("a", "first"), SOON);
        final List<String> before = holders(cluster.runFor(SOON));

        for (int round = 0; round < 3; round++) {
            final ReplicatedMap<String, String> handle = open(cluster, 2, DURABLE);
            assertThatThrownBy(() -> open(cluster, 2, DURABLE)).hasMessageContaining("open on this node already");
            final CompletionStage<Place> pending = handle.put("b", "round " + round);
            cluster.runFor(Duration.ofMillis(1));
            cluster.await(handle.closeAsync(), SOON);
            cluster.await(pending, SOON);
            assertThatThrownBy(() -> cluster.await(handle.get("b"), SOON)).hasStackTraceContaining("the map is closed");
        }

        assertThat(holders(cluster)).isEqualTo(before).hasSize(3);
    }

    @SimulatedTest(seeds = 4)
    void shouldEndEphemeralEntriesWithTheirHandleAndKeepTheRest(final SimulatedCluster cluster) {
        start(cluster);
        final ReplicatedMap<String, String> map = open(cluster, 1, DURABLE);
        cluster.await(map.put("stays", ""), SOON);
        cluster.await(map.put("goes", "", Lifetime.EPHEMERAL), SOON);

        cluster.await(map.closeAsync(), SOON);

        assertThat(cluster.await(open(cluster, 2, DURABLE).read(), SOON).keys()).containsExactly("stays");
        assertThat(holders(cluster.runFor(SOON))).hasSize(3);
    }

    @SimulatedTest(seeds = 2)
    void shouldMakeWayForOtherSettingsAndForAnActor(final SimulatedCluster cluster) {
        start(cluster);
        cluster.await(open(cluster, 1, DURABLE).put("a", "first"), SOON);
        cluster.runFor(SOON);

        final ReplicatedMap<String, String> small = open(cluster, 2, DURABLE.withLimitBytes(1));
        final ReplicatedMap<String, String> ofActor =
                MapType.handleOf(cluster.spawn(3, "map", node -> ReplicatedMap.create(node, "it", DURABLE)));

        assertThatThrownBy(() -> cluster.await(small.put("b", ""), A_WHILE)).hasStackTraceContaining("its limit is 1");
        assertThat(cluster.await(ofActor.get("a"), A_WHILE)).isPresent();
        assertThat(holders(cluster.runFor(SOON))).hasSize(3);
        cluster.await(ofActor.closeAsync(), SOON);
        assertThat(holders(cluster.runFor(SOON))).hasSize(3);
    }

    @SimulatedTest(seeds = 4)
    void shouldDestroyWithOneCallWhatNoApplicationUses(final SimulatedCluster cluster) {
        start(cluster);
        cluster.await(open(cluster, 1, DURABLE).put("a", "first"), SOON);
        restartAll(cluster);

        cluster.await(open(cluster, 2, DURABLE).destroy(), SOON);

        assertThat(holders(cluster.runFor(SOON))).isEmpty();
        restartAll(cluster);
        assertThat(IntStream.of(1, 2, 3))
                .allSatisfy(node -> assertThat(files(cluster, node)).isEmpty());
    }

    @SimulatedTest(seeds = 3)
    void shouldNeitherStoreNorPinAMapInMemory(final SimulatedCluster cluster) {
        start(cluster);
        final List<ReplicatedMap<String, String>> maps = new ArrayList<>(List.of(open(cluster, 1, IN_MEMORY)));
        cluster.await(maps.get(0).put("a", "first"), SOON);
        maps.add(open(cluster, 2, IN_MEMORY));
        maps.add(open(cluster, 3, IN_MEMORY));
        assertThat(cluster.await(maps.get(2).get("a"), SOON)).isPresent();

        maps.forEach(ReplicatedMap::close);

        assertThat(holders(cluster.runFor(Duration.ofSeconds(25)))).isEmpty();
        assertThat(files(cluster, 2)).isEmpty();
    }

    @SimulatedTest(seeds = 2)
    void shouldMakeAMapDurableOnceNoApplicationWantsItInMemory(final SimulatedCluster cluster) {
        start(cluster);
        cluster.await(open(cluster, 1, IN_MEMORY).put("a", "first"), SOON);
        cluster.leave(1).start(1).awaitOneRing().runFor(SOON);
        assertThat(files(cluster, 2)).isEmpty();

        cluster.await(open(cluster, 1, DURABLE).put("b", "second"), SOON);
        restartAll(cluster);

        assertThat(cluster.await(open(cluster, 2, DURABLE).read(), SOON).size()).isEqualTo(2);
    }

    @SimulatedTest(seeds = 12)
    void shouldNotMakeAMapDurableWhoseOpenerIsGone(final SimulatedCluster cluster) {
        start(cluster);
        cluster.runFor(A_WHILE);
        final ReplicatedMap<String, String> map = open(cluster, 1, IN_MEMORY);
        cluster.runUntil(
                () -> NodeServices.of(cluster.totemic(2)).openStates().groups().size() == 1, SOON);

        map.close();

        assertThat(files(cluster.runFor(A_WHILE), 2)).isEmpty();
        assertThat(areAllReady(cluster)).isTrue();
    }

    @SimulatedTest(seeds = 6)
    void shouldLeaveAMapThatMayBeLostToItsApplications(final SimulatedCluster cluster) {
        start(cluster);
        final ReplicatedMap<String, String> cache = open(cluster, 1, IN_MEMORY.withNewLife(NewLife.WHEN_QUORATE));
        cluster.await(cache.put("a", "first"), SOON);

        assertThat(holders(cluster.runFor(SOON))).hasSize(1);
        assertThat(cluster.await(cache.get("a"), SOON)).isPresent();
    }

    @SimulatedTest(seeds = 2)
    void shouldStayReadyBesideALostStateThatItDoesNotUse(final SimulatedCluster cluster) {
        start(cluster);
        cluster.await(open(cluster, 1, DURABLE).put("a", "first"), SOON);
        cluster.runFor(SOON)
                .kill(1, 2, 3)
                .damageDurableState(1)
                .damageDurableState(2)
                .damageDurableState(3);

        cluster.start().awaitOneRing().runFor(SOON);
        assertThat(areAllReady(cluster)).isTrue();

        open(cluster, 1, DURABLE);
        assertThat(cluster.runFor(A_WHILE).coordinator(1).isReady()).isFalse();
    }

    /** The nodes keep nothing at first, and their applications close maps to free their memory. */
    @SimulatedTest(seeds = 1)
    void shouldHoldOnlyAsManyClosedMapsAsItsBudgetAllows(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        for (int number = 0; number < 40; number++) {
            final String name = "tenant " + number;
            final List<ReplicatedMap<String, String>> maps = IntStream.of(1, 2, 3)
                    .mapToObj(node -> ReplicatedMap.open(cluster.totemic(node), name, DURABLE))
                    .toList();
            cluster.await(maps.get(0).put("a", ""), SOON);
            maps.forEach(map -> cluster.await(map.closeAsync(), A_WHILE));
        }
        IntStream.of(1, 2, 3)
                .forEach(node -> NodeServices.of(cluster.totemic(node)).budget().limitTo(1 << 20));

        cluster.coordinator(1);
        cluster.runFor(A_WHILE);

        // Each node stops at 24 states, and follows what the others have chosen.
        assertThat(NodeServices.of(cluster.totemic(1)).openStates().groups()).hasSizeBetween(24, 32);
        assertThat(NodeServices.of(cluster.totemic(1)).registry().reasonOf("totemic.map/tenant 9"))
                .get()
                .asString()
                .contains("totemic data destroy");
        assertThat(areAllReady(cluster)).isTrue();
        final var leftOut = ReplicatedMap.open(cluster.totemic(1), "tenant 9", DURABLE);
        IntStream.of(2, 3).forEach(node -> ReplicatedMap.open(cluster.totemic(node), "tenant 9", DURABLE));
        assertThat(cluster.await(leftOut.get("a"), Duration.ofSeconds(29))).isPresent();
    }

    @SimulatedTest(seeds = 1)
    void shouldNotLoadALargeFileOfUnknownSizeBeyondItsBudget(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        final List<ReplicatedMap<String, String>> maps = IntStream.of(1, 2, 3)
                .mapToObj(node -> open(cluster, node, DURABLE))
                .toList();
        for (int key = 0; key < 8; key++) {
            cluster.await(maps.get(0).put("key " + key, "x".repeat(500_000)), A_WHILE);
        }
        cluster.runFor(SOON).kill(1, 2, 3).start().awaitOneRing();
        IntStream.of(1, 2, 3)
                .forEach(node -> NodeServices.of(cluster.totemic(node)).budget().limitTo(2 << 20));

        cluster.coordinator(1);

        assertThat(holders(cluster.runFor(A_WHILE))).isEmpty();
        assertThat(cluster.totemic(1).replicas().status())
                .anyMatch(status -> status.reason().contains("larger heap"));
        assertThat(areAllReady(cluster)).isTrue();
    }

    @SimulatedTest(seeds = 2)
    void shouldBecomeReadyIfOnlyADeployCanBringTheOtherReplicas(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        open(cluster, 2, DURABLE);
        open(cluster, 3, DURABLE);
        cluster.await(open(cluster, 1, DURABLE).put("a", "first"), SOON);
        restartAll(cluster);

        open(cluster, 1, DURABLE);
        assertThat(cluster.runFor(SOON).totemic(1).replicas().areServing()).isFalse();
        assertThat(cluster.runFor(SOON).totemic(1).replicas().areServing()).isTrue();

        assertThat(cluster.kill(2).runFor(A_WHILE).totemic(1).replicas().areServing())
                .isFalse();
    }
}
