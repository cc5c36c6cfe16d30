/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.Collections;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What all nodes of a cluster must agree on to decide about quorum: who has how many votes, and by which rules they are
 * counted.
 *
 * @param votes votes of each node of the nodelist
 * @param expectedVotes the configured expected votes, or the votes of all nodes and the device together
 * @param modes the options
 */
public record Roster(SortedMap<NodeId, Integer> votes, int expectedVotes, TallyModes modes) {

    public Roster {
        votes = Collections.unmodifiableSortedMap(new TreeMap<>(votes));
    }

    /** For the log. */
    @Override
    public String toString() {
        final StringBuilder text = new StringBuilder("nodes");
        votes.forEach((node, own) -> text.append(' ').append(node).append(own == 1 ? "" : " (" + own + " votes)"));
        text.append(", ").append(expectedVotes).append(" expected votes");
        if (modes.isTwoNode()) {
            text.append(", two_node");
        }
        if (modes.isWaitForAll()) {
            text.append(", wait_for_all");
        }
        if (modes.isLastManStanding()) {
            text.append(", last_man_standing");
        }
        if (modes.tieBreaker().isOn()) {
            text.append(", auto_tie_breaker ")
                    .append(modes.tieBreaker().kind().name().toLowerCase(Locale.ROOT));
            modes.tieBreaker().nodes().forEach(node -> text.append(' ').append(node));
        }
        return text.toString();
    }

    int votesOf(final NodeId node) {
        return votes.getOrDefault(node, 0);
    }

    /** All nodes, also those without a vote. */
    public NodeSet nodes() {
        return NodeSet.copyOf(votes.keySet());
    }

    long votesOf(final NodeSet nodes) {
        return nodes.asList().stream().mapToLong(this::votesOf).sum();
    }

    /** Whether these nodes have more than half of the votes of all nodes, whatever the options say. */
    boolean isMajority(final NodeSet nodes) {
        return 2 * votesOf(nodes) > votesOf(nodes());
    }

    /** Whether these nodes have exactly half of the votes, all of which are expected. */
    boolean isHalf(final NodeSet nodes) {
        return expectedVotes == votesOf(nodes()) && 2 * votesOf(nodes) == expectedVotes;
    }

    /**
     * Whether these nodes have exactly half of the votes, and the lowest node that has one. Such a half has a node in
     * common with each other such half, and with each majority.
     */
    boolean isHalfWithLowest(final NodeSet nodes) {
        return isHalf(nodes)
                && votes.keySet().stream()
                        .filter(node -> votesOf(node) > 0)
                        .limit(1)
                        .anyMatch(nodes::contains);
    }

    /** Whether the other roster has more nodes, and gives those of this one the same votes. */
    boolean isExtendedBy(final Roster other) {
        return other.votes.size() > votes.size() && other.votes.entrySet().containsAll(votes.entrySet());
    }

    /** Whether these nodes might be quorate by themselves. Options and devices can make less than a majority enough. */
    boolean couldBeQuorate(final NodeSet nodes) {
        return isMajority(nodes) || expectedVotes != votesOf(nodes()) || !modes.equals(TallyModes.PLAIN);
    }

    /** Whether these are more than half of the nodes, whatever votes they have. */
    boolean hasMostOfItsNodes(final NodeSet nodes) {
        return 2 * nodes().and(nodes).size() > votes.size();
    }

    /** Whether this is the roster of a file whose device has the votes of all nodes but one. */
    boolean expectsDevice() {
        return expectedVotes > 1
                && expectedVotes == 2 * votesOf(nodes()) - 1
                && modes.with(modes.isTwoNode(), false).equals(TallyModes.PLAIN);
    }
}
