/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum;

import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PrimaryRule;
import io.totemic.protocol.QuorumExplanation;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;
import io.totemic.protocol.TieBreaker;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** Reads the cells of test tables. */
public final class Tables {

    public static final long MS = 1_000_000L;

    private Tables() {}

    /** Nodes with one digit each, such as {@code 135}; {@code -} for none. */
    public static NodeSet nodes(final String digits) {
        return NodeSet.copyOf(digits.chars()
                .filter(Character::isDigit)
                .mapToObj(digit -> NodeId.of(digit - '0'))
                .toList());
    }

    /** The reverse of {@link #nodes}. */
    public static String digits(final NodeSet nodes) {
        return nodes.isEmpty() ? "-" : nodes.toString().replace(" ", "");
    }

    /** The rule of a roster in which each of these nodes has one vote. */
    public static PrimaryRule rule(final NodeSet roster) {
        final TreeMap<NodeId, Integer> votes = new TreeMap<>();
        roster.forEach(node -> votes.put(node, 1));
        return new PrimaryRule(votes, TieBreaker.NONE, PrimaryRule.Trust.COUNTED_VOTES);
    }

    /** The status of a ring of these members. */
    public static QuorumStatus status(
            final QuorumVerdict.State state, final RingId ring, final NodeSet members, final NodeSet roster) {
        return new QuorumStatus(
                new QuorumVerdict(state, roster.size(), members.size(), roster.size() / 2 + 1),
                ring,
                members,
                QuorumExplanation.uncounted(QuorumExplanation.Rule.NOTHING_COUNTED),
                List.of(),
                Set.of());
    }

    /** A time in ms; {@code -} for one before all others. */
    public static String ms(final long ns) {
        return ns == LeaseTerm.PAST_NS ? "-" : Long.toString(ns / MS);
    }
}
