/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.TieBreaker;

/**
 * A ring with exactly half of the votes, as {@code auto_tie_breaker} judges it.
 *
 * @param lowest the lowest member of the last ring that had enough votes; null if there was none
 * @param highest the highest member of that ring
 */
record Tie(TieBreaker breaker, NodeId lowest, NodeId highest, NodeSet members, NodeSet previousMembers) {
    /** The node whose half is quorate; null if no node decides. */
    NodeId decider() {
        return switch (breaker.kind()) {
            case NONE -> null;
            case LOWEST -> lowest;
            case HIGHEST -> highest;
            case LIST ->
                breaker.nodes().stream()
                        .filter(node -> members.contains(node) || previousMembers.contains(node))
                        .findFirst()
                        .orElse(null);
        };
    }

    /** Whether the deciding node is in this half. */
    boolean isWon(final CountedMembers counted) {
        return breaker.kind() == TieBreaker.Kind.LIST ? members.contains(decider()) : counted.contains(decider());
    }
}
