/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The cluster that a ring belongs to, and the nodes that it has agreed on.
 *
 * @param cluster its identity; {@link ClusterId#NONE} until it has one, and while the members disagree about it
 * @param isSettled whether that identity is final
 * @param number grows with each change of nodes, votes or quorum options
 * @param votes votes of each node, 0 for one that is just being added; empty without a quorum provider
 * @param expectedVotes by this roster, or as an operator has set them
 */
public record AgreedRoster(
        ClusterId cluster, boolean isSettled, long number, SortedMap<NodeId, Integer> votes, int expectedVotes) {
    /** No votes are counted. */
    public static final AgreedRoster NONE = new AgreedRoster(ClusterId.NONE, false, 0, new TreeMap<>(), 0);

    public AgreedRoster {
        votes = Collections.unmodifiableSortedMap(new TreeMap<>(votes));
    }

    /** All nodes, also those without a vote. */
    public NodeSet nodes() {
        return NodeSet.copyOf(votes.keySet());
    }

    /** The votes of these nodes together. */
    public long votesOf(final NodeSet nodes) {
        return nodes.asList().stream()
                .mapToLong(node -> votes.getOrDefault(node, 0))
                .sum();
    }

    /** Whether these nodes have more than half of the expected votes. */
    public boolean isMajority(final NodeSet nodes) {
        return 2 * votesOf(nodes) > expectedVotes;
    }
}
