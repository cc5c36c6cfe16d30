/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles.core;

import io.totemic.protocol.NodeId;
import java.util.List;
import java.util.Map;

/**
 * Who should hold and wait for each seat: a function of the participants, the queues and the previous plan. A wrong
 * plan costs balance, never exclusion.
 *
 * @param orders what holds at once. These orders begin no move, except from a node that drains.
 * @param moves the next moves towards balance, to be made one after another
 */
record Plan(Map<Seat, Order> orders, List<Move> moves) {

    record Move(Seat seat, Order order) {}

    /**
     * Makes the plan for at least one node.
     *
     * @param missing for how many nodes spares may stand in
     * @param queues those that are not empty
     * @param previous shows what nodes are preparing for, which the queues do not show yet
     */
    static Plan of(
            final List<Participant> nodes,
            final int missing,
            final Map<Seat, List<NodeId>> queues,
            final Map<Seat, Order> previous) {
        return new Planning(nodes, queues, previous).plan(missing);
    }
}
