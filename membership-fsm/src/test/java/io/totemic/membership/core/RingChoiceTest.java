/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RingChoiceTest {

    private static NodeSet where(final int size, final IntPredicate isTaken) {
        return NodeSet.copyOf(IntStream.range(0, size)
                .filter(isTaken)
                .mapToObj(index -> NodeId.of(index + 1))
                .toList());
    }

    private static boolean isConnected(final NodeSet nodes, final Map<NodeId, NodeSet> welcomes) {
        return nodes.asList().stream().allMatch(node -> nodes.minus(node).isSubsetOf(welcomes.get(node)));
    }

    private static void check(final int size, final Map<NodeId, NodeSet> welcomes) {
        final int majority = size / 2 + 1;
        final int largest = IntStream.range(0, 1 << size)
                .mapToObj(bits -> where(size, index -> (bits >> index & 1) == 1))
                .filter(nodes -> isConnected(nodes, welcomes))
                .mapToInt(NodeSet::size)
                .max()
                .orElseThrow();
        final Map<NodeId, NodeSet> choices = new TreeMap<>();
        welcomes.keySet().forEach(node -> choices.put(node, RingChoice.of(node, welcomes, majority)));

        assertThat(choices.values())
                .as("%s", welcomes)
                .allMatch(choice -> choice.isEmpty() || (choice.size() >= majority && isConnected(choice, welcomes)));
        assertThat(choices.values().stream()
                        .filter(choice -> !choice.isEmpty()
                                && choice.asList().stream()
                                        .allMatch(node -> choices.get(node).equals(choice)))
                        .distinct()
                        .map(NodeSet::size))
                .as("the sizes of the sets that their members agree on in %s", welcomes)
                .containsExactly(largest >= majority ? new Integer[] {largest} : new Integer[0]);
    }

    /** A link that works in one direction only counts as none, so graphs with such links add only the next test. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void shouldAgreeOnOneLargestMajorityInEveryGraph(final int size) {
        for (int graph = 0; graph < 1 << (size * (size - 1) / 2); graph++) {
            final int links = graph;
            final Map<NodeId, NodeSet> welcomes = new TreeMap<>();
            IntStream.range(0, size)
                    .forEach(from -> welcomes.put(NodeId.of(from + 1), where(size, to -> {
                        final int high = Math.max(from, to);
                        return from != to && (links >> (high * (high - 1) / 2 + Math.min(from, to)) & 1) == 1;
                    })));
            check(size, welcomes);
        }
    }

    @Test
    void shouldDoSoInEveryGraphOfFourNodesWithLinksInOneDirection() {
        for (int graph = 0; graph < 1 << 12; graph++) {
            final int links = graph;
            final Map<NodeId, NodeSet> welcomes = new TreeMap<>();
            IntStream.range(0, 4)
                    .forEach(from -> welcomes.put(
                            NodeId.of(from + 1),
                            where(4, to -> from != to && (links >> (3 * from + (to < from ? to : to - 1)) & 1) == 1)));
            check(4, welcomes);
        }
    }

    @Test
    void shouldFindTheMajorityAmongManyNodesWithAFewBrokenLinks() {
        final Map<NodeId, NodeSet> welcomes = new TreeMap<>();
        IntStream.range(0, 64)
                .forEach(from -> welcomes.put(NodeId.of(from + 1), where(64, to -> to != from && from + to != 9)));

        assertThat(RingChoice.of(NodeId.of(64), welcomes, 33)).isEqualTo(where(64, index -> index < 5 || index > 9));
    }
}
