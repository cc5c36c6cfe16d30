/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.ByteGroup;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.lock.engine.LockType;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.engine.MapType;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.LinkConditions;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.CompletionStage;
import java.util.function.IntToLongFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/**
 * What calls cost without a sequencer, in hops of the token, three to a rotation, on links so slow that nothing else
 * counts. Each is made at many moments of a rotation: at best the token is just arriving, at worst it has just left.
 */
final class RotationsTest {

    private static final Duration HOP = Duration.ofMillis(20);
    private static final Duration A_WHILE = Duration.ofSeconds(15);
    private static final int MOMENTS = 12;

    private SimulatedCluster cluster;

    @SimulatedTest(seeds = 2)
    @Tag("full")
    @Tag("virtual")
    void shouldAnswerWritesAndReadsOneRotationAfterTheTokenCame(final SimulatedCluster simulated) {
        final PerNode<ReplicatedMap.Command<String, String>> maps = simulated.spawnOnEach(
                "map", node -> ReplicatedMap.create(node, "it", MapSettings.ofInMemory(String.class, String.class)));
        start(simulated);
        final ReplicatedMap<String, String> map = MapType.handleOf(maps.on(2));
        cluster.await(map.read(), A_WHILE);

        assertHops(3, 6, moment -> hops(moment, () -> map.put("a", "b")));
        assertHops(3, 6, moment -> hops(moment, () -> map.get("a")));
    }

    @SimulatedTest(seeds = 2)
    @Tag("full")
    @Tag("virtual")
    void shouldHandALockOverInOneRotationAndTheWayToTheNextHolder(final SimulatedCluster simulated) {
        final PerNode<LockTable.Command> tables = simulated.spawnOnEach("table", node -> LockTable.create(node, "it"));
        start(simulated);

        assertHops(3, 6, moment -> handOver(tables, 1, moment));
        assertHops(4, 7, moment -> handOver(tables, 2, moment));
        assertHops(5, 8, moment -> handOver(tables, 3, moment));
    }

    @SimulatedTest(seeds = 2)
    @Tag("full")
    @Tag("virtual")
    void shouldAnswerALoneWriterOnceInEachRotation(final SimulatedCluster simulated) {
        final PerNode<ReplicatedMap.Command<String, String>> maps = simulated.spawnOnEach(
                "map", node -> ReplicatedMap.create(node, "it", MapSettings.ofInMemory(String.class, String.class)));
        start(simulated);
        final ReplicatedMap<String, String> map = MapType.handleOf(maps.on(2));
        final int writes = 50;

        // The first few take two rotations.
        assertThat(hops(0, () -> writeInTurn(map, writes))).isBetween(3L * writes, 4L * writes);
    }

    private static CompletionStage<?> writeInTurn(final ReplicatedMap<String, String> map, final int writes) {
        return writes == 1 ? map.put("a", "b") : map.put("a", "b").thenCompose(written -> writeInTurn(map, writes - 1));
    }

    /** Ordinary messages need the token, so no node becomes the sequencer. */
    private void start(final SimulatedCluster simulated) {
        cluster = simulated.start().awaitOneRing();
        final ByteGroup group = cluster.await(
                cluster.totemic(3)
                        .joinBytes("other", cluster.probe(MemberEvent.class).ref()),
                A_WHILE);
        cluster.every(HOP.dividedBy(2), () -> group.multicast(new byte[1]));
        cluster.degrade(cluster.all(), cluster.all(), LinkConditions.CALM.delaying(HOP.toNanos(), 0))
                .runFor(A_WHILE);
    }

    private long handOver(final PerNode<LockTable.Command> tables, final int to, final int moment) {
        final String key = to + "/" + moment;
        final Locks.Held held = (Locks.Held)
                cluster.await(LockType.handleOf(tables.on(1)).acquire(key, LockTable.Mode.EXCLUSIVE, null), A_WHILE);
        final CompletionStage<Locks.Attempt> next =
                LockType.handleOf(tables.on(to)).acquire(key, LockTable.Mode.EXCLUSIVE, null);
        cluster.await(held.whenWanted(), A_WHILE);
        return hops(moment, () -> {
            held.close();
            return next.thenApply(Locks.Held.class::cast);
        });
    }

    private long hops(final int moment, final Supplier<CompletionStage<?>> call) {
        cluster.runFor(HOP.multipliedBy(3L * moment).dividedBy(MOMENTS));
        final Duration called = cluster.now();
        final Duration answered = cluster.await(call.get().thenApply(answer -> cluster.now()), A_WHILE);
        return Math.round((double) answered.minus(called).toNanos() / HOP.toNanos());
    }

    private static void assertHops(final long least, final long most, final IntToLongFunction atMoment) {
        final LongSummaryStatistics hops =
                IntStream.range(0, MOMENTS).mapToLong(atMoment).summaryStatistics();
        assertThat(List.of(hops.getMin(), hops.getMax())).containsExactly(least, most);
    }
}
