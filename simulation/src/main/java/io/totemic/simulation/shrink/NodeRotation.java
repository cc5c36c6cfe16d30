/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.shrink;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.Scenario;
import io.totemic.simulation.schedule.Schedule;
import io.totemic.simulation.schedule.Step;

/** Moves the outages of a scenario to the nodes whose ids are greater by {@code by}, where 1 follows the last id. */
record NodeRotation(int nodes, int by) {

    static Scenario of(final Scenario scenario, final int by) {
        final NodeRotation rotation = new NodeRotation(scenario.nodes(), by);
        return scenario.with(new Schedule(scenario.schedule().steps().stream()
                .map(step -> new Step(step.atNs(), rotation.moved(step.action())))
                .toList()));
    }

    private Action moved(final Action action) {
        return switch (action) {
            case Action.Start(NodeId node) -> new Action.Start(moved(node));
            case Action.Crash(NodeId node) -> new Action.Crash(moved(node));
            case Action.Kill(NodeId node) -> new Action.Kill(moved(node));
            case Action.Leave(NodeId node) -> new Action.Leave(moved(node));
            case Action.HandOver(NodeId node) -> new Action.HandOver(moved(node));
            case Action.Deploy(NodeId node, boolean isNew) -> new Action.Deploy(moved(node), isNew);
            case Action.Pause(NodeId node, long durationNs) -> new Action.Pause(moved(node), durationNs);
            case Action.Await aim -> new Action.Await(moved(aim.node()), aim.isCall(), aim.name(), aim.times());
            case Action.Cut(NodeSet from, NodeSet to) -> new Action.Cut(moved(from), moved(to));
            case Action.Mend(NodeSet from, NodeSet to) -> new Action.Mend(moved(from), moved(to));
            case Action.Partition partition ->
                new Action.Partition(partition.parts().stream().map(this::moved).toList());
            default -> action;
        };
    }

    private NodeSet moved(final NodeSet set) {
        return NodeSet.copyOf(set.asList().stream().map(this::moved).toList());
    }

    private NodeId moved(final NodeId node) {
        return NodeId.of((node.value() - 1 + by) % nodes + 1);
    }
}
