/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.maps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.engine.MapType;
import io.totemic.protocol.NodeId;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Tag;

/** Maps that releases add, close and destroy. Durable with even seeds. */
@Tag("full")
@Tag("virtual")
final class MapReleasesTest {
    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration A_WHILE = Duration.ofSeconds(10);

    private static ReplicatedMap<String, String> open(final SimulatedCluster cluster, final int node) {
        final MapSettings<String, String> settings =
                MapSettings.ofInMemory(String.class, String.class).withTimeout(Duration.ofSeconds(3));
        return MapType.handleOf(cluster.spawn(
                node,
                "map",
                own -> ReplicatedMap.create(own, "it", cluster.seed() % 2 == 0 ? settings.durable() : settings)));
    }

    private static List<ReplicatedMap<String, String>> openOnAll(final SimulatedCluster cluster) {
        return List.of(open(cluster, 1), open(cluster, 2), open(cluster, 3));
    }

    private static List<ReplicatedMap<String, String>> filled(final SimulatedCluster cluster) {
        final List<ReplicatedMap<String, String>> maps =
                openOnAll(cluster.start().awaitOneRing());
        cluster.await(maps.get(0).put("a", "b"), A_WHILE);
        cluster.runFor(SOON);
        return maps;
    }

    private static boolean isReady(final SimulatedCluster cluster, final int node) {
        return cluster.runFor(SOON).totemic(node).replicas().areServing();
    }

    @SimulatedTest(seeds = 4)
    void shouldBeAddedNodeByNode(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        for (int node = 3; node > 1; node--) {
            final ReplicatedMap<String, String> map = open(cluster.restart(node).awaitOneRing(), node);
            assertThat(isReady(cluster, node)).isTrue();
            assertThatThrownBy(() -> cluster.await(map.put("a", "b"), A_WHILE))
                    .hasStackTraceContaining("NOT_READY: it is new");
        }
        cluster.await(open(cluster.restart(1).awaitOneRing(), 1).put("a", "b"), A_WHILE);
    }

    @SimulatedTest(seeds = 4)
    void shouldNotAdviseRecoveryWhileANodeIsLateForTheFirstStart(final SimulatedCluster cluster) {
        cluster.start(1, 2).awaitRing(A_WHILE, 1, 2);
        final ReplicatedMap<String, String> map = open(cluster, 1);
        open(cluster, 2);
        assertThat(isReady(cluster, 1)).isFalse();
        assertThat(cluster.totemic(1).replicas().status())
                .singleElement()
                .asString()
                .contains("it is new, and begins when all nodes have opened it: node 3 has not joined")
                .doesNotContain("recover");
        open(cluster.start(3).awaitOneRing(), 3);
        cluster.runFor(SOON).await(map.put("a", "b"), A_WHILE);
    }

    @SimulatedTest(seeds = 2)
    void shouldNotTakeAStateThatItHasHadForANewOne(final SimulatedCluster cluster) {
        filled(cluster);
        open(cluster.crash(1, 2, 3).start().awaitOneRing(), 1);
        assertThat(isReady(cluster, 1)).isFalse();
    }

    @SimulatedTest(seeds = 1)
    void shouldReportALostStateAtOnceAndDestroyIt(final SimulatedCluster cluster) {
        filled(cluster);
        final ReplicatedMap<String, String> map =
                openOnAll(cluster.crash(1, 2, 3).start().awaitOneRing()).get(0);
        assertThatThrownBy(() -> cluster.await(map.put("a", "c"), SOON))
                .hasStackTraceContaining("FORGOTTEN: all replicas were restarted");
        cluster.await(map.destroy(), SOON);
        cluster.await(openOnAll(cluster).get(0).put("a", "c"), SOON);
    }

    @SimulatedTest(seeds = 4)
    void shouldKeepItsEntriesWhenNodesCloseAndOpenIt(final SimulatedCluster cluster) {
        filled(cluster).forEach(ReplicatedMap::close);
        assertThat(cluster.await(openOnAll(cluster).get(0).get("a"), A_WHILE)).isPresent();
    }

    @SimulatedTest(seeds = 2)
    void shouldServeOrRefuseASecondActorAndStayReady(final SimulatedCluster cluster) {
        final ReplicatedMap<String, String> first = filled(cluster).get(0);

        final CompletionStage<String> second = open(cluster, 1)
                .putIfAbsent("a", "c")
                .handle((entry, failure) ->
                        failure == null ? entry.orElseThrow().value() : failure.getMessage());

        if (cluster.seed() % 2 == 0) {
            assertThat(cluster.runFor(SOON.dividedBy(2)).totemic(1).replicas().areServing())
                    .isTrue();
            assertThat(cluster.await(second, SOON)).contains("REFUSED", "is open on this node already");
        } else {
            assertThat(cluster.await(second, SOON)).isEqualTo("b");
        }
        assertThat(isReady(cluster, 1)).isTrue();
        first.close();
        assertThat(cluster.await(open(cluster, 1).get("a"), A_WHILE)).isPresent();
    }

    @SimulatedTest(seeds = 8)
    void shouldBeNewAfterItWasDestroyed(final SimulatedCluster cluster) {
        final List<ReplicatedMap<String, String>> maps = filled(cluster);
        maps.get(2).put("under way", "b");
        cluster.await(maps.get(0).destroy(), SOON);
        cluster.await(maps.get(1).destroy(), SOON);
        assertThat(cluster.runFor(SOON).totemic(3).replicas().status()).isEmpty();
        assertThatThrownBy(() -> cluster.await(maps.get(2).get("a"), SOON))
                .hasStackTraceContaining("REFUSED: it was destroyed");
        if (cluster.seed() > 4) {
            cluster.crash(1, 2, 3).start().awaitOneRing();
        }
        assertThat(cluster.await(openOnAll(cluster).get(2).read(), A_WHILE).size())
                .isZero();
    }

    @SimulatedTest(seeds = 2)
    void shouldNotBeDestroyedWhileANodeIsAway(final SimulatedCluster cluster) {
        final ReplicatedMap<String, String> map = filled(cluster).get(0);
        cluster.crash(3).runFor(A_WHILE);
        assertThatThrownBy(() -> cluster.await(map.destroy(), A_WHILE))
                .hasStackTraceContaining("NOT_READY: it must be open on all");
        assertThat(cluster.await(map.get("a"), SOON)).isPresent();
    }

    @SimulatedTest(seeds = 20)
    void shouldNeverComeBackSilentlyIfANodeCrashesMeanwhile(final SimulatedCluster cluster) {
        final CompletableFuture<Done> destroyed =
                filled(cluster).get(0).destroy().toCompletableFuture();
        cluster.runFor(Duration.ofNanos(cluster.random().nextLong(8_000_000)))
                .crash(3)
                .runFor(A_WHILE);
        assertThat(destroyed).isDone();
        final CompletionStage<String> found = openOnAll(cluster.start().awaitOneRing())
                .get(0)
                .read()
                .handle((map, failure) -> failure == null ? map.size() + " entries" : failure.getMessage());
        if (destroyed.isCompletedExceptionally()) {
            assertThatThrownBy(destroyed::join).hasMessageContaining("UNKNOWN");
        } else {
            assertThat(cluster.await(found, A_WHILE)).isEqualTo("0 entries");
        }
    }

    @SimulatedTest(seeds = 6)
    void shouldStayDestroyedIfThePowerFailsAtOnce(final SimulatedCluster cluster) {
        final ReplicatedMap<String, String> map = filled(cluster).get(0);
        cluster.act(new Action.SlowDisk(NodeId.of(2), 50_000_000)).act(new Action.SlowDisk(NodeId.of(3), 50_000_000));
        map.put("last", "");

        cluster.await(map.destroy(), A_WHILE);

        cluster.crash(1, 2, 3).heal().start().awaitOneRing();
        assertThat(cluster.await(openOnAll(cluster).get(0).read(), A_WHILE).size())
                .isZero();
    }

    @SimulatedTest(seeds = 1, from = 2)
    void shouldEraseTheFileOfANodeThatNowHasItInMemory(final SimulatedCluster cluster) {
        final ReplicatedMap<String, String> map = filled(cluster).get(0);
        cluster.restart(3).awaitOneRing();
        ReplicatedMap.open(cluster.totemic(3), "it", MapSettings.ofInMemory(String.class, String.class));

        cluster.runFor(SOON).await(map.destroy(), A_WHILE);

        assertThat(cluster.await(
                        NodeServices.of(cluster.totemic(3)).resources().files().names(), SOON))
                .isEmpty();
    }

    @SimulatedTest(seeds = 2)
    void shouldNotConfirmItsDestructionWhileADiskHangs(final SimulatedCluster cluster) {
        final List<ReplicatedMap<String, String>> maps = filled(cluster);
        cluster.act(new Action.SlowDisk(NodeId.of(3), Duration.ofMinutes(5).toNanos()));

        assertThatThrownBy(() -> cluster.await(maps.get(0).destroy(), A_WHILE))
                .hasStackTraceContaining("UNKNOWN: not all nodes have confirmed");
        cluster.runFor(Duration.ofSeconds(30));
        assertThat(maps).allMatch(ReplicatedMap::isClosed);
        assertThatThrownBy(() -> cluster.await(maps.get(1).get("a"), SOON))
                .hasStackTraceContaining("may remain on node 3");
    }
}
