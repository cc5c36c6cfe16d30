/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.message;

import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;

/**
 * What a ring member reports about its links, appended to a merge detect frame. Other nodes use it to determine whether
 * two rings can merge.
 *
 * @param members members of its ring
 * @param heard nodes of any ring from which it has recently received frames directly
 * @param wanted the ring with which it wants to merge; null if there is none
 * @param isAsking whether it asks the other members of its ring, and all nodes that hear it, to report their links too:
 *     it has quarantined a node or is called by one outside the ring
 * @param offer null unless it would leave its ring, which has no quorum
 */
public record Hearing(NodeSet members, NodeSet heard, RingId wanted, boolean isAsking, Offer offer) {

    /**
     * With whom a node would form a new ring. Both sets are among the nodes that it hears.
     *
     * @param welcome all that it would accept
     * @param chosen the other members of the majority that it has chosen; empty if it has none yet
     */
    public record Offer(NodeSet welcome, NodeSet chosen) {}
}
