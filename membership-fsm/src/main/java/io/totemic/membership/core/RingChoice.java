/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.Map;

/**
 * Chooses the largest set of nodes that all welcome each other, and of those the one with the lowest ids. Each node
 * looks only at the sets with itself. The best set of all is also the best for each of its members, so these agree.
 */
final class RingChoice {

    /** The search is exponential at worst, and runs on the ring loop. After so many steps, the best set so far wins. */
    private static final int STEPS_MAX = 2_000;

    private final Map<NodeId, NodeSet> welcomes;
    private NodeSet best = NodeSet.EMPTY;
    private int leastSize;
    private int steps;

    private RingChoice(final Map<NodeId, NodeSet> welcomes, final int leastSize) {
        this.welcomes = welcomes;
        this.leastSize = leastSize;
    }

    /**
     * The best set with this node; empty if none has {@code leastSize} members.
     *
     * @param welcomes for this node and each other one that would leave its ring, the nodes that it accepts
     */
    static NodeSet of(final NodeId self, final Map<NodeId, NodeSet> welcomes, final int leastSize) {
        final RingChoice choice = new RingChoice(welcomes, leastSize);
        choice.extend(NodeSet.of(self), choice.partnersOf(self, NodeSet.copyOf(welcomes.keySet())));
        return choice.best;
    }

    private void extend(final NodeSet taken, final NodeSet candidates) {
        if (taken.size() >= leastSize) {
            best = taken;
            leastSize = taken.size() + 1;
        }
        NodeSet left = candidates;
        while (taken.size() + left.size() >= leastSize && ++steps <= STEPS_MAX) {
            final NodeId next = left.lowest();
            left = left.minus(next);
            extend(taken.plus(next), partnersOf(next, left));
        }
    }

    private NodeSet partnersOf(final NodeId node, final NodeSet among) {
        return NodeSet.copyOf(among.and(welcomes.get(node)).asList().stream()
                .filter(other -> welcomes.get(other).contains(node))
                .toList());
    }
}
