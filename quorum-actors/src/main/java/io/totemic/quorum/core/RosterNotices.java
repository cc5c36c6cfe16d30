/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumExplanation;
import io.totemic.protocol.SickNode;
import java.util.List;
import java.util.stream.Collectors;

/** Tells an operator why votes are not counted as the node's file says, and the command that goes on. */
final class RosterNotices {
    static final String VOTES_BY_HAND =
            "Votes were set by hand. A node that restarts forgets them, so two parts of a split cluster could have"
                    + " quorum, and locks still need a majority by the nodelist. Set quorum_votes in all files, and"
                    + " run corosync-cfgtool -R";

    private RosterNotices() {}

    static String onlyByDevice(final QuorumExplanation now) {
        return "this part is quorate only by the quorum device, which may later vote for the absent nodes, so nodes"
                + " and votes cannot change. " + force(now);
    }

    /** For a quorate ring. {@code fitting} are the members whose files have the agreed roster. */
    static String otherFile(final Roster file, final Roster agreed, final NodeSet fitting) {
        if (fitting.isEmpty()) {
            return difference(file, agreed)
                    + ", which no member's file has. The agreed roster applies until all members have the"
                    + " same file: give them the current one, and run corosync-cfgtool -R";
        }
        return difference(file, agreed)
                + (fitting.size() == 1 ? ", as in the file of node " : ", as in the files of nodes ") + fitting
                + ". If this node's file is outdated, replace it by that of node " + fitting.lowest()
                + "; if the change is intended, make it in all files. Then run corosync-cfgtool -R";
    }

    static String fileAwaitsItsNodes(final Roster file, final Roster agreed, final QuorumExplanation now) {
        return difference(file, agreed)
                + ". The agreed roster applies until all nodes of the file have started with it. " + force(now);
    }

    static String otherFileWithoutQuorum(final Roster file, final Roster agreed, final QuorumExplanation now) {
        return difference(file, agreed) + ". The agreed roster applies until a quorate ring changes it. " + force(now)
                + ". If this node is to begin a new cluster, stop it and run totemic state set-aside,"
                + " or totemic state adopt to keep its durable state";
    }

    /**
     * For a node that does not run yet.
     */
    static String beforeStart(final Roster file, final Roster agreed, final StartRehearsal.Outcome expected) {
        final NodeSet remaining = agreed.nodes().and(file.nodes());
        final String outcome = switch (expected) {
            case STATE_LEFT_BEHIND ->
                "The new nodes are a quorum by themselves, and would begin a cluster without the replicated" + " state";
            case NOT_IN_FORCE ->
                "Even with all nodes of the file, this node will not count by it, unless the others have agreed"
                        + " on it while this node was away";
            case DEPENDS_ON_ORDER -> "Whether the file comes into force depends on the order in which the nodes meet";
        };
        return difference(file, agreed) + ". " + outcome + ". First start only "
                + (remaining.size() == 1 ? "node " : "nodes ") + remaining + ". " + force(agreed.votesOf(remaining))
                + ". Then start the new nodes";
    }

    private static String difference(final Roster file, final Roster agreed) {
        return "The configuration file has " + file + ", but the cluster has agreed on " + agreed;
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
    static String addedQuorum(final QuorumExplanation now) {
        return "there is no quorum here, and the added nodes could begin a cluster of their own beside the absent"
                + " nodes. If those have this file too, restart this node with it. " + force(now)
                + ", and reload again";
    }

    static String noChangeWithoutQuorum(final QuorumExplanation now) {
        return "nodes and votes can only change with quorum, and " + now.totalVotes() + " of " + now.expectedVotes()
                + " votes are present. " + force(now) + ", and reload again";
    }

    /** The command by which an operator says that the absent nodes are gone. */
    static String force(final QuorumExplanation now) {
        return force(votesOfNodes(now));
    }

    private static String force(final long votes) {
        if (votes == 0) {
            return "If the absent nodes are off for good, run corosync-quorumtool -v 1, then corosync-quorumtool -e 1";
        }
        return "If the absent nodes are off for good, run corosync-quorumtool -e " + votes
                + " (in Java: quorum().setExpectedVotes(" + votes + "))";
    }

    /** The votes that are present, without those of a device. */
    static int votesOfNodes(final QuorumExplanation now) {
        return now.totalVotes() - now.deviceVotes();
    }
}
