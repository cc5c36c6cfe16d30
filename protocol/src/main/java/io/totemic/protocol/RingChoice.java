/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import io.totemic.annotation.InternalApi;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Chooses the members of a ring from what nodes report about their paths. If only the path between nodes 2 and 3 of
 * three is dead, it chooses {1 2}. It chooses {1 3} instead if those are the present members.
 *
 * <p>The choice has quorum, and all its paths are good. If there is no such set, slow paths will do. Of several sets it
 * is the one with the most present members, then the largest, and then the one with the first nodes of the ranking.
 * Nodes that know the same reports therefore agree. A path that nobody has reported counts as good.
 *
 * <p>Source: {@code docs/decisions/0192-one-function-chooses-the-ring.md}.
 */
@InternalApi
public final class RingChoice {

    /** A path that does not work as it should, in at least one direction. It is either dead or only slow. */
    public record Fault(NodeId one, NodeId other, boolean isDead) {}

    /** The search is exponential at worst, and runs on the ring loop. After so many steps, the best set so far wins. */
    private static final int STEPS_MAX = 2_000;

    private final List<NodeId> ranking;
    private final Predicate<NodeSet> hasQuorum;
    private final BitSet present = new BitSet();

    /** For each rank, the nodes that cannot share a ring with that one. */
    private final List<BitSet> conflicts;

    private NodeSet best = NodeSet.EMPTY;
    private int bestScore;
    private int steps;

    private RingChoice(
            final List<NodeId> ranking,
            final NodeSet members,
            final List<Fault> faults,
            final Predicate<NodeSet> hasQuorum) {
        this.ranking = ranking;
        this.hasQuorum = hasQuorum;
        conflicts = ranking.stream().map(_ -> new BitSet()).toList();
        final Map<NodeId, Integer> ranks = new HashMap<>();
        for (final NodeId node : ranking) {
            present.set(ranks.size(), members.contains(node));
            ranks.put(node, ranks.size());
        }
        for (final Fault fault : faults) {
            if (ranks.containsKey(fault.one) && ranks.containsKey(fault.other) && !fault.one.equals(fault.other)) {
                conflicts.get(ranks.get(fault.one)).set(ranks.get(fault.other));
                conflicts.get(ranks.get(fault.other)).set(ranks.get(fault.one));
            }
        }
    }

    /**
     * The best set; empty if none has quorum.
     *
     * @param ranking the nodes to choose from, those first that should rather stay
     * @param members the present members
     * @param hasQuorum must hold for each superset of a set for which it holds
     */
    public static NodeSet of(
            final List<NodeId> ranking,
            final NodeSet members,
            final List<Fault> faults,
            final Predicate<NodeSet> hasQuorum) {
        final NodeSet good = new RingChoice(ranking, members, faults, hasQuorum).search();
        final List<Fault> dead = faults.stream().filter(Fault::isDead).toList();
        return good.isEmpty() && dead.size() < faults.size()
                ? new RingChoice(ranking, members, dead, hasQuorum).search()
                : good;
    }

    private NodeSet search() {
        final BitSet all = new BitSet();
        all.set(0, ranking.size());
        narrow(all, 0);
        return best;
    }

    /** The nodes of this set before that rank have no conflict in it. Tries each later one that has, in and out. */
    private void narrow(final BitSet nodes, final int from) {
        int rank = from;
        while (score(nodes) > bestScore && ++steps <= STEPS_MAX && hasQuorum.test(nodesOf(nodes))) {
            rank = nodes.nextSetBit(rank);
            while (rank >= 0 && !conflicts.get(rank).intersects(nodes)) {
                rank = nodes.nextSetBit(rank + 1);
            }
            if (rank < 0) {
                best = nodesOf(nodes);
                bestScore = score(nodes);
                return;
            }
            final BitSet with = (BitSet) nodes.clone();
            with.andNot(conflicts.get(rank));
            narrow(with, rank + 1);
            nodes.clear(rank);
        }
    }

    private int score(final BitSet nodes) {
        final BitSet staying = (BitSet) nodes.clone();
        staying.and(present);
        return staying.cardinality() * (ranking.size() + 1) + nodes.cardinality();
    }

    private NodeSet nodesOf(final BitSet ranks) {
        return NodeSet.copyOf(ranks.stream().mapToObj(ranking::get).toList());
    }
}
