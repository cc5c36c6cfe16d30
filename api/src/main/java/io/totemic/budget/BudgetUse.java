/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.budget;

import io.totemic.annotation.InternalApi;
import io.totemic.protocol.NodeId;
import java.util.Optional;

/**
 * How much of the budget for replicated state is in use, as one node sees it.
 *
 * @param usedBytes what all maps, lock tables and state machines of the cluster need on a node that has them all
 * @param limitBytes the smallest budget of all nodes; beyond it, maps and lock tables refuse to grow
 * @param smallestNode the node that has this budget; empty if no other node has less than this one
 * @param logTailBytes what this node keeps for replicas that catch up. It gives way to the states
 * @param refusals the calls on this node that were refused because the budget was used up
 */
public record BudgetUse(
        long usedBytes, long limitBytes, Optional<NodeId> smallestNode, long logTailBytes, long refusals) {
    /** Whether 80 % of the budget or more are in use. */
    public boolean isNearlyFull() {
        return Fill.isNearlyFull(usedBytes, limitBytes);
    }

    /** What an operator is told if they are. */
    public String warning() {
        return describe() + ". At the limit, maps refuse to grow: " + remedy();
    }

    /** Why a call was refused. */
    @InternalApi
    public String refusal() {
        return "the budget for replicated state has no room for this; " + describe() + ": " + remedy();
    }

    @InternalApi
    public String describe() {
        return "maps, locks and state machines together use " + Fill.of(usedBytes, limitBytes)
                + smallestNode.map(node -> ", the budget of node " + node).orElse("");
    }

    private String remedy() {
        return "remove entries, or give "
                + smallestNode.map(node -> "that node").orElse("the nodes") + " a larger heap or " + Fill.SETTING;
    }
}
