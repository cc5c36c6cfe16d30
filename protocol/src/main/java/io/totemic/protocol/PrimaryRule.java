/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import io.totemic.annotation.InternalApi;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tells which quorate rings are primary. Any two primary rings share a node, which some quorum options do not promise
 * of quorate rings. Source: {@code docs/decisions/0058-quorate-and-primary.md}.
 *
 * @param votes votes of each node of the roster
 * @param tieBreaker decides between exact halves
 * @param trust what the verdict of votequorum is worth
 * @param awaited the nodes that a cluster without an identity has yet to meet. They may be running a cluster of their
 *     own, of which these nodes are meant to become a part
 */
@InternalApi
public record PrimaryRule(SortedMap<NodeId, Integer> votes, TieBreaker tieBreaker, Trust trust, NodeSet awaited) {
    /** Each quorate ring is primary. */
    public static final PrimaryRule QUORATE = new PrimaryRule(new TreeMap<>(), TieBreaker.NONE, Trust.VERDICT);

    /** Why a quorate ring grants nothing, and the remedy. */
    public static final String NOT_PRIMARY = "the ring is quorate without a majority of the nodelist's votes, so"
            + " another part may be quorate too: bring nodes back,"
            + " or fence lost nodes and set fencing: external in section totemic";

    /** What the verdict of votequorum is worth. */
    public enum Trust {
        /** Lost nodes are fenced, so quorum is enough. */
        VERDICT,
        /** The counted votes are those of nodes, and only an operator lowers the expected ones. */
        COUNTED_VOTES,
        /** Only an operator lowers the expected votes, but the counted ones include those of a device. */
        EXPECTED_VOTES,
        /** Fewer votes than those of the roster may be expected, although no operator has vouched for that. */
        NOTHING
    }

    /** The rule of a cluster that awaits no node. */
    public PrimaryRule(final SortedMap<NodeId, Integer> votes, final TieBreaker tieBreaker, final Trust trust) {
        this(votes, tieBreaker, trust, NodeSet.EMPTY);
    }

    /** Why a quorate ring that is not primary grants nothing, and the remedy. */
    public String refusal() {
        if (awaited.isEmpty()) {
            return NOT_PRIMARY;
        }
        return "the cluster is new, and grants its first lock when all its nodes have met: "
                + (awaited.size() == 1 ? "node " + awaited + " has" : "nodes " + awaited + " have")
                + " not joined yet. Start all nodes with the same nodelist. If no absent node has ever run, you can"
                + " instead run corosync-cmapctl -s quorum.cancel_wait_for_all u8 1"
                + " (in Java: quorum().cancelWaitForAll())";
    }

    /** Whether a ring of these nodes is primary. */
    public boolean isPrimary(final NodeSet nodes, final QuorumVerdict verdict) {
        return verdict.isQuorate()
                && awaited.isSubsetOf(nodes)
                && switch (trust) {
                    case VERDICT -> true;
                    case COUNTED_VOTES -> 2L * verdict.totalVotes() > verdict.expectedVotes() || isMajority(nodes);
                    case EXPECTED_VOTES -> 2 * votesOf(nodes) > verdict.expectedVotes() || isMajority(nodes);
                    case NOTHING -> isMajority(nodes);
                };
    }

    /** Whether these nodes have more than half of the roster's votes, or half of them and the tie-breaker. */
    public boolean isMajority(final NodeSet nodes) {
        long lead = 0;
        for (final Map.Entry<NodeId, Integer> each : votes.entrySet()) {
            lead += nodes.contains(each.getKey()) ? each.getValue() : -each.getValue();
        }
        // Corosync's tie-breaker moves with the membership, so that two halves can each have theirs. This one stays.
        return lead > 0
                || (lead == 0
                        && switch (tieBreaker.kind()) {
                            case NONE -> false;
                            case LOWEST -> nodes.contains(votes.firstKey());
                            case HIGHEST -> nodes.contains(votes.lastKey());
                            case LIST -> nodes.contains(tieBreaker.nodes().get(0));
                        });
    }

    /** The nodes of the roster. */
    public NodeSet nodes() {
        return NodeSet.copyOf(votes.keySet());
    }

    private long votesOf(final NodeSet nodes) {
        return nodes.asList().stream()
                .mapToLong(node -> votes.getOrDefault(node, 0))
                .sum();
    }
}
