/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.health.core;

import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PrimaryRule;

/**
 * What the health check needs to know of the membership protocol.
 *
 * @param members the members of the last installed ring; none before the first
 * @param candidates the nodes of the ring that is being formed; otherwise the members
 * @param unready candidates that keep the members from agreeing on the next one
 * @param peers the other nodes of the nodelist
 * @param configured the number of nodes in the nodelist
 * @param rule has the votes of the nodes; none without a quorum provider
 * @param isWaitingForDisk whether this node cannot enter the next ring before a write has ended
 */
public record RingOutline(
        NodeSet members,
        NodeSet candidates,
        NodeSet unready,
        NodeSet peers,
        int configured,
        PrimaryRule rule,
        boolean isWaitingForDisk) {

    /** Most nodes, so that no node judges alone, and most votes, so that a verdict never costs the quorum. */
    boolean isMajority(final NodeSet nodes) {
        return 2 * nodes.size() > configured && (rule.votes().isEmpty() || rule.isMajority(nodes));
    }
}
