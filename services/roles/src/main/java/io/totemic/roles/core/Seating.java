/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles.core;

import io.totemic.protocol.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Who has which seat while a {@link Plan} is made. Nodes and seats are indices, because searches visit many. */
final class Seating {

    static final int NOBODY = -1;

    /** More than any load, so that a spare in reserve is the last to get a seat and the first to lose one. */
    private static final int RESERVE_WEIGHT = 1 << 28;

    final List<Participant> nodes;
    final List<Seat> seats = new ArrayList<>();
    final int actives;

    private final Map<NodeId, Integer> indices = new HashMap<>();
    private final int[] holders;
    private final int[] loads;
    private final BitSet[] held;

    /** For each node, the workloads that it accepts and has no seat of. */
    private final BitSet[] open;

    private final BitSet reserve = new BitSet();

    Seating(final List<Participant> nodes, final int actives) {
        this.nodes = nodes;
        this.actives = actives;
        final List<String> workloads = nodes.stream()
                .flatMap(node -> node.offer().workloads().stream())
                .distinct()
                .sorted()
                .toList();
        workloads.forEach(name -> IntStream.range(0, actives).forEach(number -> seats.add(new Seat(name, number))));
        holders = new int[seats.size()];
        Arrays.fill(holders, NOBODY);
        loads = new int[nodes.size()];
        held = new BitSet[nodes.size()];
        open = new BitSet[nodes.size()];
        for (int node = 0; node < nodes.size(); node++) {
            indices.put(idOf(node), node);
            held[node] = new BitSet();
            open[node] = new BitSet();
            for (int workload = 0; workload < workloads.size(); workload++) {
                open[node].set(workload, nodes.get(node).accepts(workloads.get(workload)));
            }
        }
    }

    /** The busiest spares stand in for the missing nodes, and count as regular ones. The others stay in reserve. */
    void chooseReserve(final int missing) {
        allNodes()
                .filter(node -> nodes.get(node).offer().isSpare()
                        && !nodes.get(node).condition().isDraining())
                .boxed()
                .sorted(Comparator.comparingInt(node -> -loads[node]))
                .skip(missing)
                .forEach(reserve::set);
    }

    IntStream allNodes() {
        return IntStream.range(0, nodes.size());
    }

    IntStream vacancies() {
        return IntStream.range(0, holders.length).filter(seat -> holders[seat] == NOBODY);
    }

    int indexOf(final NodeId node) {
        return indices.getOrDefault(node, NOBODY);
    }

    NodeId idOf(final int node) {
        return nodes.get(node).node();
    }

    int holderOf(final int seat) {
        return holders[seat];
    }

    /** How many seats of the same workload are taken. */
    int takenBeside(final int seat) {
        final int first = seat - seat % actives;
        return (int) Arrays.stream(holders, first, first + actives)
                .filter(node -> node != NOBODY)
                .count();
    }

    IntStream seatsOf(final int node) {
        return held[node].stream();
    }

    int loadOf(final int node) {
        return loads[node];
    }

    int weightOf(final int node) {
        return loads[node] + (isInReserve(node) ? RESERVE_WEIGHT : 0);
    }

    boolean isInReserve(final int node) {
        return reserve.get(node);
    }

    int roomOf(final int node) {
        return nodes.get(node).offer().maxActive() - loads[node];
    }

    /** Whether the node could take the seat if it had room. */
    boolean suits(final int node, final int seat) {
        return node != NOBODY && open[node].get(seat / actives);
    }

    boolean canTake(final int node, final int seat) {
        return suits(node, seat) && roomOf(node) > 0;
    }

    void give(final int seat, final int node) {
        final int before = holders[seat];
        if (before != NOBODY) {
            loads[before]--;
            held[before].clear(seat);
            open[before].set(seat / actives);
        }
        holders[seat] = node;
        loads[node]++;
        held[node].set(seat);
        open[node].clear(seat / actives);
    }
}
