/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.budget;

import io.totemic.annotation.InternalApi;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.StateLimits;
import java.util.List;
import java.util.Optional;

/**
 * How much of the budget for replicated state is in use, as one node sees it.
 *
 * @param usedBytes what all replicated states of the cluster need on a node that has them all
 * @param limitBytes the smallest budget of all nodes; beyond it, states refuse to grow
 * @param smallestNode the node that has this budget; empty if no other node has less than this one
 * @param logTailBytes what this node keeps for replicas that catch up. It gives way to the states
 * @param refusals the calls on this node that were refused because the budget was used up
 * @param largestStates for people: the states that take most room, such as {@code queue mails (64 MiB)}
 */
public record BudgetUse(
        long usedBytes,
        long limitBytes,
        Optional<NodeId> smallestNode,
        long logTailBytes,
        long refusals,
        List<String> largestStates) {

    public BudgetUse {
        largestStates = List.copyOf(largestStates);
    }

    /** Whether 80 % of the budget or more are in use. */
    public boolean isNearlyFull() {
        return Fill.isNearlyFull(usedBytes, limitBytes);
    }

    /** What an operator is told if they are. */
    public String warning() {
        return describe() + largest() + ". At the limit, large maps and queues refuse to grow. To make room, "
                + remedy();
    }

    /** Why a call was refused. */
    @InternalApi
    public String refusal() {
        return "the budget for replicated state has no room for this; " + describe() + largest() + ". To make room, "
                + remedy();
    }

    @InternalApi
    public String describe() {
        return "all states together use " + Fill.of(usedBytes, limitBytes)
                + smallestNode.map(node -> ", the budget of node " + node).orElse("");
    }

    private String largest() {
        return largestStates.isEmpty() ? "" : ". Largest: " + String.join(", ", largestStates);
    }

    private String remedy() {
        return "remove entries or jobs, lower the retention of a topic (" + StateLimits.COMMAND
                + "), destroy a state (totemic data destroy), or give "
                + smallestNode.map(node -> "that node").orElse("the nodes") + " a larger heap or " + Fill.SETTING;
    }
}
