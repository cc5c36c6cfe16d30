/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.QuorumExplanation;
import io.totemic.protocol.SickNode;
import java.util.List;
import java.util.stream.Collectors;

/** Tells an operator why votes are not counted as the node's file says, and the command that goes on. */
final class RosterNotices {
    static final String ONLY_BY_DEVICE = "this part is quorate only by the quorum device, which is not enough to change"
            + " nodes or votes; bring back a majority of the nodes";

    private RosterNotices() {}

    static String otherFile(final Roster file, final Roster agreed, final QuorumExplanation now) {
        return "The configuration file has " + file + ", but the cluster has agreed on " + agreed
                + ". This counts until "
                + (now.verdict().isQuorate()
                        ? "all members have the same file: copy it to all, and run corosync-cfgtool -R"
                        : "a quorate ring changes it. " + force(now)
                                + ". If this node is to begin a new cluster, stop it and run totemic state set-aside,"
                                + " or totemic state adopt to keep its durable state");
    }

    static String openChange(final Roster agreed, final Roster promised, final QuorumExplanation now) {
        return "The cluster was changing from " + agreed + " to " + promised + ", and needs quorum by both. "
                + force(now);
    }

    static String notStored(final SickNode sick, final boolean isOpen) {
        return (isOpen
                        ? "The change of nodes or votes is not in force, and quorum still needs the old ones too: "
                        : "The change of nodes or votes is in force, but ")
                + sick.sentence();
    }

    static String veto(final Vetoes.Veto veto, final Roster agreed, final QuorumExplanation byAgreed) {
        final String nodes = (veto.members().size() == 1 ? "node " : "nodes ") + veto.members();
        return switch (veto.cause()) {
            case FILE ->
                "The stored roster has " + agreed + ", but the configuration file of " + nodes
                        + " gives no quorum: start more of its nodes. "
                        + force(veto.count().explanation());
            case DAMAGE ->
                "The stored roster or expected votes of " + nodes
                        + " are lost, so only the votes of the others count: start all nodes. If none has a"
                        + " roster, go on as follows. "
                        + force(byAgreed);
            case RIVAL -> "The roster of one of these clusters gives no quorum";
        };
    }

    static String contest(final List<Claimant> members) {
        return members.stream()
                .filter(member -> !member.isNew())
                .map(member -> "node " + member.node() + ": " + member.record().cluster()
                        + (member.record().identity().isRenamed() ? " under another name" : ""))
                .collect(Collectors.joining(
                        ", ",
                        "It is not clear which cluster this is (",
                        "). Start more nodes, or stop those with the wrong state and run totemic state"
                                + " set-aside there, or totemic state adopt to keep it"));
    }

    /** Why a ring without quorum does not take a file that adds so many votes. */
    static final String ADDED_QUORUM = "there is no quorum here, and the added nodes could begin a cluster of their own"
            + " beside the absent nodes. If those have this file too, restart this node with it";

    static String noChangeWithoutQuorum(final QuorumExplanation now) {
        return "nodes and votes can only change with quorum, and " + now.totalVotes() + " of " + now.expectedVotes()
                + " votes are present. " + force(now) + ", and reload again";
    }

    private static String force(final QuorumExplanation now) {
        if (now.totalVotes() == 0) {
            return "If the absent nodes are off for good, run corosync-quorumtool -v 1, then corosync-quorumtool -e 1";
        }
        return "If the absent nodes are off for good, run corosync-quorumtool -e " + now.totalVotes()
                + " (in Java: quorum().setExpectedVotes(" + now.totalVotes() + "))";
    }
}
