/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RingChoiceTest {

    private static NodeSet where(final int size, final int bits) {
        return NodeSet.copyOf(IntStream.range(0, size)
                .filter(index -> (bits >> index & 1) == 1)
                .mapToObj(index -> NodeId.of(index + 1))
                .toList());
    }

    private static Predicate<NodeSet> majorityOf(final int size) {
        return nodes -> 2 * nodes.size() > size;
    }

    /** Each digit of the number, in base 3, says whether a path is good, slow or dead. */
    private static List<RingChoice.Fault> graph(final int size, final int number) {
        final List<RingChoice.Fault> faults = new ArrayList<>();
        int rest = number;
        for (int one = 1; one <= size; one++) {
            for (int other = 1; other < one; other++, rest /= 3) {
                if (rest % 3 > 0) {
                    faults.add(new RingChoice.Fault(NodeId.of(one), NodeId.of(other), rest % 3 == 2));
                }
            }
        }
        return faults;
    }

    /** Tries all sets. */
    private static Optional<NodeSet> bestOf(
            final int size, final NodeSet members, final List<RingChoice.Fault> faults) {
        return IntStream.range(0, 1 << size)
                .mapToObj(bits -> where(size, bits))
                .filter(majorityOf(size))
                .filter(nodes -> faults.stream()
                        .noneMatch(fault -> nodes.contains(fault.one()) && nodes.contains(fault.other())))
                .min(Comparator.comparingInt(
                                (NodeSet nodes) -> -nodes.and(members).size())
                        .thenComparingInt(nodes -> -nodes.size())
                        .thenComparing(nodes -> nodes.asList().toString()));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    @Tag("full")
    @Tag("virtual")
    void shouldChooseTheBestSetOfEveryGraph(final int size) {
        final List<NodeId> ranking = where(size, -1).asList();
        for (int number = 0; number < Math.powExact(3, size * (size - 1) / 2); number++) {
            final List<RingChoice.Fault> faults = graph(size, number);
            final NodeSet members = where(size, number);
            final NodeSet expected = bestOf(size, members, faults)
                    .or(() -> bestOf(
                            size,
                            members,
                            faults.stream().filter(RingChoice.Fault::isDead).toList()))
                    .orElse(NodeSet.EMPTY);

            assertThat(RingChoice.of(ranking, members, faults, majorityOf(size)))
                    .as("graph %d", number)
                    .isEqualTo(expected);
        }
    }

    @Test
    void shouldKeepTheFirstOfTheRanking() {
        final List<NodeId> ranking = List.of(NodeId.of(3), NodeId.of(1), NodeId.of(2));
        final List<RingChoice.Fault> faults = List.of(new RingChoice.Fault(NodeId.of(2), NodeId.of(3), true));

        assertThat(RingChoice.of(ranking, NodeSet.EMPTY, faults, majorityOf(3))).isEqualTo(where(3, 0b101));
    }

    @Test
    void shouldKeepTheVotesThatQuorumNeeds() {
        final List<RingChoice.Fault> faults = List.of(new RingChoice.Fault(NodeId.of(2), NodeId.of(3), true));

        assertThat(RingChoice.of(where(3, -1).asList(), NodeSet.EMPTY, faults, nodes -> nodes.contains(NodeId.of(3))))
                .isEqualTo(where(3, 0b101));
    }

    @Test
    void shouldFindTheMajorityAmongManyNodesWithDeadNodesAndBrokenPaths() {
        final List<NodeId> all =
                IntStream.rangeClosed(1, 384).mapToObj(NodeId::of).toList();
        final List<RingChoice.Fault> faults = new ArrayList<>();
        for (int node = 11; node <= 384; node++) {
            for (int dead = 1; dead <= 10; dead++) {
                faults.add(new RingChoice.Fault(NodeId.of(node), NodeId.of(dead), true));
            }
        }
        IntStream.rangeClosed(11, 15)
                .forEach(node -> faults.add(new RingChoice.Fault(NodeId.of(node), NodeId.of(node + 5), true)));

        assertThat(RingChoice.of(all, NodeSet.EMPTY, faults, majorityOf(384)))
                .isEqualTo(NodeSet.copyOf(all)
                        .filter(node -> node.value() > 20 || (node.value() > 10 && node.value() <= 15)));
    }
}
