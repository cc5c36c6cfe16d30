/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Links of five nodes fail, but three nodes still hear each other. With {@code -Dtotemic.everyPattern=1} this runs all
 * 635 patterns in three orders, and 500 patterns of cuts in one direction; otherwise a sample of them.
 */
@Tag("slow")
@Tag("virtual")
final class ConnectedMajorityTest {
    private static final int NODES = 5;
    private static final int EVERY = Integer.getInteger("totemic.everyPattern", 200);
    private static final Duration NOTICED_WITHIN = Duration.ofSeconds(2);

    private static final Duration SERVES_WITHIN = Duration.ofSeconds(10);

    private static final Duration QUIET = Duration.ofSeconds(Integer.getInteger("totemic.quietSeconds", 300));

    enum Order {
        AT_ONCE,
        ONE_BY_ONE,
        BEFORE_THE_START
    }

    record Cut(int from, int to) {
        @Override
        public String toString() {
            return from + ">" + to;
        }
    }

    private static boolean leavesAMajority(final List<Cut> cuts) {
        return IntStream.range(0, 1 << NODES)
                .filter(nodes -> 2 * Integer.bitCount(nodes) > NODES)
                .anyMatch(nodes ->
                        cuts.stream().noneMatch(cut -> (nodes >> (cut.from - 1) & nodes >> (cut.to - 1) & 1) == 1));
    }

    private static List<Cut> chosen(final List<Cut> all, final int bits) {
        return IntStream.range(0, all.size())
                .filter(index -> (bits >> index & 1) == 1)
                .mapToObj(all::get)
                .toList();
    }

    static Stream<Arguments> patterns() {
        final List<Cut> directed = IntStream.range(0, NODES * NODES)
                .mapToObj(index -> new Cut(1 + index / NODES, 1 + index % NODES))
                .filter(cut -> cut.from != cut.to)
                .toList();
        final List<Cut> links =
                directed.stream().filter(cut -> cut.from < cut.to).toList();
        final List<List<Cut>> patterns = IntStream.range(1, 1 << links.size())
                .mapToObj(bits -> chosen(links, bits))
                .filter(ConnectedMajorityTest::leavesAMajority)
                .toList();
        assertThat(patterns).hasSize(635);
        final List<Arguments> all = new ArrayList<>();
        for (final Order order : Order.values()) {
            patterns.forEach(cuts -> all.add(Arguments.of(order, true, cuts)));
        }
        final Random random = new Random(640);
        Stream.generate(() -> chosen(directed, random.nextInt()))
                .filter(ConnectedMajorityTest::leavesAMajority)
                .limit(500)
                .forEach(cuts -> all.add(Arguments.of(Order.values()[random.nextInt(3)], false, cuts)));
        Collections.shuffle(all, random);
        // This leaves the rings {1 2}, {3 4} and {5} unless a ring yields.
        final List<Cut> example = List.of(new Cut(2, 3), new Cut(2, 4), new Cut(2, 5), new Cut(3, 5), new Cut(4, 5));
        // The last cut leaves the ring {1 2 5} without a majority, and node 3 is outside.
        final List<Cut> oneWay = List.of(
                new Cut(1, 3),
                new Cut(2, 4),
                new Cut(4, 1),
                new Cut(4, 2),
                new Cut(4, 3),
                new Cut(4, 5),
                new Cut(5, 1));
        // Node 5 leaves the ring {3 5} for another one, and node 3 must not wait for it.
        final List<Cut> leftBehind =
                List.of(new Cut(1, 3), new Cut(2, 5), new Cut(3, 1), new Cut(3, 2), new Cut(4, 2), new Cut(5, 1));
        // Nodes 1 and 2 must not wait for node 3, which one of them does not hear.
        final List<Cut> early = List.of(new Cut(2, 3), new Cut(2, 5), new Cut(3, 5));
        return Stream.concat(
                Stream.of(
                        Arguments.of(Order.AT_ONCE, true, example),
                        Arguments.of(Order.ONE_BY_ONE, false, oneWay),
                        Arguments.of(Order.ONE_BY_ONE, false, leftBehind),
                        Arguments.of(Order.BEFORE_THE_START, true, early)),
                all.stream().limit(all.size() / EVERY));
    }

    @ParameterizedTest
    @MethodSource("patterns")
    void shouldServeSoonAndKeepItsRing(final Order order, final boolean isBothWays, final List<Cut> cuts) {
        Seeds.ofNodes(NODES)
                .count(1)
                .totem("token", "3000")
                .totem("token_coefficient", "650")
                .totem("totemic.silence", "900")
                .check(cluster -> {
                    final ServicePerNode<ReplicatedMap<String, Long>> maps = cluster.openOnEach(
                            node -> ReplicatedMap.open(node, "m", MapSettings.ofDurable(String.class, Long.class)));
                    cluster.start().await(maps.on(1).put("k", 0L), Duration.ofMinutes(1));
                    if (order == Order.BEFORE_THE_START) {
                        cluster.crash(1, 2, 3, 4, 5);
                    }
                    for (final Cut cut : cuts) {
                        cluster.runFor(Duration.ofSeconds(order == Order.ONE_BY_ONE ? 3 : 0));
                        cluster.cut(node(cut.from), node(cut.to));
                        if (isBothWays) {
                            cluster.cut(node(cut.to), node(cut.from));
                        }
                    }
                    for (int node = 1; order == Order.BEFORE_THE_START && node <= NODES; node++) {
                        cluster.runFor(Duration.ofSeconds(3)).start(node);
                    }

                    final Duration cutAt = cluster.now();
                    cluster.runFor(NOTICED_WITHIN);
                    final AtomicInteger writer = new AtomicInteger();
                    while (writer.get() == 0) {
                        assertThat(cluster.now().minus(cutAt))
                                .as("%s %s %s: the time without a write", order, isBothWays, cuts)
                                .isLessThanOrEqualTo(SERVES_WITHIN);
                        for (final int node : membersOfMajority(cluster)) {
                            final var _ = maps.on(node).put("k", 1L).thenRun(() -> writer.set(node));
                        }
                        cluster.runFor(Duration.ofMillis(100));
                    }
                    // A node that has started last may still join, or be turned away.
                    cluster.runFor(Duration.ofSeconds(10));
                    final int member = membersOfMajority(cluster).getFirst();
                    final RingId ring = cluster.view(member).ringId();
                    cluster.runFor(QUIET);
                    assertThat(cluster.view(member).ringId())
                            .as("%s %s: the ring later", order, cuts)
                            .isEqualTo(ring);
                });
    }

    private static NodeSet node(final int id) {
        return NodeSet.of(NodeId.of(id));
    }

    private static List<Integer> membersOfMajority(final SimulatedCluster cluster) {
        return IntStream.rangeClosed(1, NODES)
                .filter(node -> 2 * cluster.view(node).members().size() > NODES
                        && cluster.view(node).isQuorate())
                .boxed()
                .toList();
    }
}
