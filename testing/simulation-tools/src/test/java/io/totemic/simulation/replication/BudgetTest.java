/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.budget.BudgetUse;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.map.MapSettings;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.ReplicatedMap;
import io.totemic.protocol.NodeId;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** All states of a cluster share the budget of its smallest node. Maps are durable with even seeds. */
@Tag("full")
@Tag("virtual")
final class BudgetTest {
    private static final long BUDGET = 1024 * 1024;
    private static final byte[] VALUE = new byte[10_000];
    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration A_WHILE = Duration.ofSeconds(30);

    private static void start(final SimulatedCluster cluster, final long... budgets) {
        cluster.start().awaitOneRing();
        for (int node = 1; node <= budgets.length; node++) {
            NodeServices.of(cluster.totemic(node)).budget().limitTo(budgets[node - 1]);
        }
    }

    private static ReplicatedMap<Integer, byte[]> open(
            final SimulatedCluster cluster, final int node, final String name) {
        final MapSettings<Integer, byte[]> settings = MapSettings.ofInMemory(Integer.class, byte[].class);
        return ReplicatedMap.open(cluster.totemic(node), name, cluster.seed() % 2 == 0 ? settings.durable() : settings);
    }

    private static List<ReplicatedMap<Integer, byte[]>> openOnAll(final SimulatedCluster cluster, final String name) {
        final List<ReplicatedMap<Integer, byte[]>> maps = IntStream.rangeClosed(1, 3)
                .mapToObj(node -> open(cluster, node, name))
                .toList();
        cluster.await(maps.get(0).read(), A_WHILE);
        return maps;
    }

    /** Empty if the write was made; otherwise why it was full. */
    private static Optional<String> refusalOf(final SimulatedCluster cluster, final CompletionStage<?> write) {
        final Throwable failure = cluster.await(write.handle((done, thrown) -> Optional.ofNullable(thrown)), A_WHILE)
                .orElse(null);
        if (failure == null) {
            return Optional.empty();
        }
        final NotDoneException refused =
                (NotDoneException) (failure instanceof CompletionException ? failure.getCause() : failure);
        assertThat(refused.reason()).as(refused.getMessage()).isEqualTo(Reason.FULL);
        return Optional.of(refused.getMessage());
    }

    /** Returns the number of entries that had room. */
    private static int fill(final SimulatedCluster cluster, final ReplicatedMap<Integer, byte[]> map) {
        int entries = 0;
        while (refusalOf(cluster, map.put(entries, VALUE)).isEmpty()) {
            assertThat(++entries * (long) VALUE.length).isLessThan(BUDGET);
        }
        return entries;
    }

    private static BudgetUse useOn(final SimulatedCluster cluster, final int node) {
        return cluster.totemic(node).replicas().budget();
    }

    @SimulatedTest(seeds = 2)
    void shouldRefuseAtTheBudgetOfTheSmallestNodeAndStillRemove(final SimulatedCluster cluster) {
        start(cluster, 100 * BUDGET, 100 * BUDGET, BUDGET);
        final ReplicatedMap<Integer, byte[]> first = openOnAll(cluster, "first").get(0);
        final ReplicatedMap<Integer, byte[]> second =
                openOnAll(cluster, "second").get(0);

        assertThat(fill(cluster, first)).isEqualTo(89);

        assertThat(refusalOf(cluster, second.put(0, VALUE)))
                .as("the reserve of small states")
                .isEmpty();
        assertThat(refusalOf(cluster, second.put(1, VALUE)))
                .get()
                .asString()
                .contains("1 of 1 MiB, the budget of node 3", "totemic.replicas.budget");
        assertThat(refusalOf(cluster, first.put(0, VALUE))).isEmpty();
        assertThat(refusalOf(cluster, first.remove(0))).isEmpty();
        assertThat(refusalOf(cluster, first.remove(1))).isEmpty();
        assertThat(refusalOf(cluster, second.put(1, VALUE))).isEmpty();
        assertThat(useOn(cluster, 1).refusals()).isEqualTo(2);
        assertThat(useOn(cluster, 1).smallestNode()).contains(NodeId.of(3));
    }

    @SimulatedTest(seeds = 2)
    void shouldKeepRoomForANodeThatIsAbsent(final SimulatedCluster cluster) {
        start(cluster, 100 * BUDGET, 100 * BUDGET, BUDGET);
        openOnAll(cluster, "map");
        cluster.crash(3)
                .awaitRing(A_WHILE, 1, 2)
                .leave(1)
                .runFor(A_WHILE)
                .start(1)
                .awaitRing(A_WHILE, 1, 2);
        NodeServices.of(cluster.totemic(1)).budget().limitTo(100 * BUDGET);

        open(cluster, 1, "map");

        assertThat(useOn(cluster.runFor(SOON), 1).limitBytes()).isEqualTo(BUDGET);
    }

    @SimulatedTest(seeds = 2)
    void shouldCountAMapThatTheWriterHasNotOpened(final SimulatedCluster cluster) {
        start(cluster, BUDGET, BUDGET, BUDGET);
        final List<ReplicatedMap<Integer, byte[]>> large = openOnAll(cluster, "large");
        final ReplicatedMap<Integer, byte[]> other = openOnAll(cluster, "other").get(2);
        cluster.await(large.get(2).closeAsync(), A_WHILE);
        final int entries = fill(cluster, large.get(0));

        assertThat(fill(cluster, other)).isLessThanOrEqualTo(2);

        IntStream.range(0, entries).forEach(key -> cluster.await(large.get(0).remove(key), A_WHILE));
        assertThat(fill(cluster, other)).isGreaterThanOrEqualTo(entries - 2);
    }

    @SimulatedTest(seeds = 1, from = 2)
    void shouldKeepRoomForAClosedMapUntilItIsDestroyed(final SimulatedCluster cluster) {
        start(cluster, BUDGET, BUDGET, BUDGET);
        final List<ReplicatedMap<Integer, byte[]>> closed = openOnAll(cluster, "closed");
        final ReplicatedMap<Integer, byte[]> other = openOnAll(cluster, "other").get(0);
        fill(cluster, closed.get(0));
        closed.forEach(map -> cluster.await(map.closeAsync(), A_WHILE));

        assertThat(fill(cluster.runFor(SOON), other)).isLessThanOrEqualTo(3);

        cluster.await(openOnAll(cluster, "closed").get(0).destroy(), A_WHILE);
        assertThat(fill(cluster, other)).isGreaterThan(90);
    }

    @SimulatedTest(seeds = 1, from = 2)
    void shouldWriteToAMapInMemoryWhileADurableOneWaitsForDisks(final SimulatedCluster cluster) {
        start(cluster, BUDGET, BUDGET, BUDGET);
        final ReplicatedMap<Integer, byte[]> durable =
                openOnAll(cluster, "durable").get(0);
        final ReplicatedMap<Integer, byte[]> inMemory = cluster.openOnEach(
                        node -> ReplicatedMap.open(node, "memory", MapSettings.ofInMemory(Integer.class, byte[].class)))
                .on(1);
        cluster.await(inMemory.read(), A_WHILE);
        cluster.host(2).fillDisk();
        cluster.host(3).fillDisk();
        final CompletableFuture<?> hanging = durable.put(0, new byte[300_000]).toCompletableFuture();

        cluster.runFor(SOON).await(inMemory.put(0, VALUE), SOON.multipliedBy(2));

        assertThat(hanging).isNotDone();
    }

    @SimulatedTest(seeds = 4)
    void shouldHoldTheBudgetWhileAllNodesFloodAllMaps(final SimulatedCluster cluster) {
        start(cluster, BUDGET, BUDGET, BUDGET);
        final List<List<ReplicatedMap<Integer, byte[]>>> maps = IntStream.range(0, 8)
                .mapToObj(i -> openOnAll(cluster, "map " + i))
                .toList();
        final List<List<CompletableFuture<?>>> writes = new ArrayList<>();
        for (final List<ReplicatedMap<Integer, byte[]>> replicas : maps) {
            writes.add(IntStream.range(0, 45)
                    .<CompletableFuture<?>>mapToObj(
                            key -> replicas.get(key % 3).put(key, VALUE).toCompletableFuture())
                    .toList());
        }

        for (int i = 0; i < maps.size(); i++) {
            final Set<Integer> confirmed = new HashSet<>();
            for (int key = 0; key < writes.get(i).size(); key++) {
                if (refusalOf(cluster, writes.get(i).get(key)).isEmpty()) {
                    confirmed.add(key);
                }
            }
            for (final ReplicatedMap<Integer, byte[]> replica : maps.get(i)) {
                final var map = cluster.await(replica.read(), A_WHILE);
                assertThat(IntStream.range(0, 45)
                                .boxed()
                                .filter(key -> map.get(key).isPresent()))
                        .containsExactlyInAnyOrderElementsOf(confirmed);
            }
        }
        for (int node = 1; node <= 3; node++) {
            assertThat(useOn(cluster, node).usedBytes())
                    .isBetween(BUDGET - 2L * VALUE.length, BUDGET + BUDGET / 16 + 3L * VALUE.length);
        }
    }

    /** Each map in turn has had no answer for so long that its credit goes to the next one. */
    @SimulatedTest(seeds = 2, totem = "token: 60000")
    void shouldHoldTheBudgetWhileTheRingStandsStill(final SimulatedCluster cluster) {
        final long budget = 4 * BUDGET;
        final byte[] value = new byte[400_000];
        start(cluster, budget, budget, budget);
        final List<List<ReplicatedMap<Integer, byte[]>>> maps = IntStream.range(0, 10)
                .mapToObj(i -> openOnAll(cluster, "map " + i))
                .toList();
        cluster.pause(3, Duration.ofSeconds(25)).runFor(SOON);

        final List<? extends CompletionStage<?>> writes = maps.stream()
                .flatMap(replicas ->
                        Stream.of(replicas.get(0).put(1, value), replicas.get(1).put(2, value)))
                .toList();

        writes.forEach(write -> refusalOf(cluster, write));
        assertThat(useOn(cluster, 1).usedBytes()).isBetween(budget - 2L * value.length, budget + budget / 4);
    }

    @SimulatedTest(seeds = 2)
    void shouldShortenLogTailsToMakeRoomForEntries(final SimulatedCluster cluster) {
        start(cluster, BUDGET, BUDGET, BUDGET);
        final ReplicatedMap<Integer, byte[]> rewritten =
                openOnAll(cluster, "rewritten").get(0);
        final ReplicatedMap<Integer, byte[]> growing =
                openOnAll(cluster, "growing").get(0);
        IntStream.range(0, 70).forEach(i -> cluster.await(rewritten.put(0, VALUE), A_WHILE));
        assertThat(useOn(cluster, 2).logTailBytes()).isBetween(BUDGET / 3, BUDGET / 2);

        fill(cluster, growing);

        assertThat(useOn(cluster.runFor(SOON), 2).logTailBytes()).isLessThan(BUDGET / 8 + VALUE.length);
    }

    @SimulatedTest(seeds = 1, from = 2)
    void shouldOpenAStateThatIsOverTheBudgetAndLetItShrink(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        final ReplicatedMap<Integer, byte[]> before = openOnAll(cluster, "map").get(0);
        IntStream.range(0, 150).forEach(key -> cluster.await(before.put(key, VALUE), A_WHILE));
        start(cluster.crash(1, 2, 3).loseDisk(3), BUDGET, BUDGET, BUDGET);

        final ReplicatedMap<Integer, byte[]> map = openOnAll(cluster, "map").get(2);

        assertThat(cluster.await(map.read(), A_WHILE).size()).isEqualTo(150);
        assertThat(refusalOf(cluster, map.put(150, VALUE))).isPresent();
        assertThat(refusalOf(cluster, map.put(0, new byte[1]))).isEmpty();
        IntStream.range(0, 60).forEach(key -> cluster.await(map.remove(key), A_WHILE));
        assertThat(refusalOf(cluster, map.put(150, VALUE))).isEmpty();
    }

    @SimulatedTest(seeds = 2)
    void shouldCountWaitersAndKeepAReserveForLocks(final SimulatedCluster cluster) {
        start(cluster, BUDGET, BUDGET, BUDGET);
        final List<Locks> tables = IntStream.rangeClosed(1, 3)
                .mapToObj(node -> Locks.open(cluster.totemic(node), "table"))
                .toList();
        fill(cluster, openOnAll(cluster, "map").get(0));
        final Locks.Attempt first =
                cluster.await(tables.get(0).acquire("a", LockTable.Mode.EXCLUSIVE, A_WHILE), A_WHILE);
        assertThat(first).isInstanceOf(Locks.Held.class);

        final List<CompletableFuture<Locks.Attempt>> waiters = IntStream.range(0, 200)
                .mapToObj(i -> tables.get(1)
                        .acquire("a", LockTable.Mode.SHARED, A_WHILE)
                        .toCompletableFuture())
                .toList();
        cluster.runFor(SOON.multipliedBy(5));

        final List<Locks.Attempt> refused = waiters.stream()
                .filter(CompletableFuture::isDone)
                .map(CompletableFuture::join)
                .toList();
        assertThat(refused).hasSizeBetween(135, 150).containsOnly(new Locks.NotHeld(LockTable.Reason.FULL, ""));
        assertThat(refused.get(0)).asString().contains("the budget for replicated state");
        cluster.await(((Locks.Held) first).release(), A_WHILE);
        assertThat(waiters.stream().map(waiter -> cluster.await(waiter, SOON)).filter(Locks.Held.class::isInstance))
                .hasSize(200 - refused.size());
    }
}
