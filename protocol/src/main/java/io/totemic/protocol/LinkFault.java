/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import java.util.Comparator;

/**
 * A link that fails in one direction although the sender is alive.
 *
 * @param from the sender that is not heard
 * @param to the node that does not hear it
 * @param heardBy another node that does hear it
 */
public record LinkFault(NodeId from, NodeId to, NodeId heardBy) implements Comparable<LinkFault> {

    private static final Comparator<LinkFault> ORDER =
            Comparator.comparing(LinkFault::from).thenComparing(LinkFault::to).thenComparing(LinkFault::heardBy);

    @Override
    public int compareTo(final LinkFault other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return "node " + from + " is heard by node " + heardBy + " but not by node " + to + ": packets from node "
                + from + " to node " + to + " are lost";
    }
}
