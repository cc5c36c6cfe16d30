/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.GatherReason;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.StateName;
import io.totemic.protocol.message.CommitToken;
import io.totemic.protocol.message.Join;

/** State GATHER: nodes exchange JOINs until all of them have the same view of the next ring. */
final class Gather extends MembershipState {

    private NodeSet consensus;

    /** A commit token that is accepted once all its members have been heard; null if there is none. */
    private CommitToken waiting;

    Gather(final RingFormation fsm) {
        super(fsm);
        consensus = NodeSet.of(fsm.self());
    }

    @Override
    StateName name() {
        return StateName.GATHER;
    }

    @Override
    void onJoin(final Join join, final long nowNs, final Effects<MembershipEffect> out) {
        if (isOfStranger(join.sender()) && fsm.callers().isJoinIgnored(join, nowNs)) {
            return;
        }
        if (fsm.sets().equalThoseOf(join)) {
            if (!join.isLeave()) {
                if (!consensus.contains(join.sender()) && fsm.installedMembers().contains(join.sender())) {
                    fsm.awaitFurtherJoins(nowNs);
                }
                consensus = consensus.plus(join.sender());
            }
            if (isAgreed()) {
                onAgreed(nowNs, out);
            }
            takeWaiting(nowNs, out);
        } else if (!join.sender().equals(fsm.self())
                && !fsm.sets().coverThoseOf(join)
                && !fsm.sets().failedList().contains(join.sender())) {
            // Differs from Corosync: a JOIN that adds nothing does not restart the round. The failed list of a node
            // from another ring is not adopted, so two such nodes with different failed lists would otherwise answer
            // each other's JOINs forever.
            final ProcessSets before = fsm.sets();
            if (wouldSplitMajority(join)) {
                RareBranch.JOIN_WOULD_SPLIT_MAJORITY.reach();
                fsm.exclude(NodeSet.of(join.sender()));
            } else {
                fsm.merge(join, nowNs);
            }
            if (!fsm.sets().equals(before)) {
                fsm.enterGather(GatherReason.MERGE_DURING_JOIN, nowNs, out);
                // Differs from Corosync: if the sender's sets equal the merged ones, it counts as agreeing at once.
                // Otherwise the representative would have to wait until the sender repeats its JOIN.
                fsm.onJoinAgain(join, nowNs, out);
            }
        }
    }

    /**
     * Whether the JOIN would leave no majority, although the members that agree with this node are one. Differs from
     * Corosync, which would adopt its failed list. A late member may have it from a node that the others have excluded.
     */
    private boolean wouldSplitMajority(final Join join) {
        return !join.isLeave()
                && fsm.installedMembers().contains(join.sender())
                && fsm.isMajority(consensus.and(fsm.installedMembers()).minus(join.sender()))
                && !fsm.isMajority(fsm.sets().candidates().minus(join.failedList()));
    }

    /** Consensus: every candidate has sent a JOIN with exactly the sets of this node. Paper section 5.1. */
    private boolean isAgreed() {
        final NodeSet candidates = fsm.sets().candidates();
        return candidates.isSubsetOf(consensus) && (!candidates.isEmpty() || fsm.hasFailedToReceive());
    }

    private void onAgreed(final long nowNs, final Effects<MembershipEffect> out) {
        if (fsm.hasFailedToReceive()) {
            fsm.standAlone();
        }
        // Only the representative of the future ring creates the commit token.
        if (fsm.sets().candidates().lowest().equals(fsm.self())) {
            fsm.enterCommit(
                    CommitToken.create(fsm.self(), fsm.nextRingSeq(), fsm.sets().candidates()), nowNs, out);
        }
    }

    @Override
    void onForeignMessage(final NodeId from, final long nowNs, final Effects<MembershipEffect> out) {
        if (isOfStranger(from) && !fsm.callers().isIgnored(from, nowNs)) {
            fsm.addCandidate(from);
            fsm.enterGather(GatherReason.FOREIGN_MESSAGE_IN_GATHER, nowNs, out);
        }
    }

    @Override
    void onMergeDetect(final NodeId from, final long nowNs, final Effects<MembershipEffect> out) {
        if (isOfStranger(from) && !fsm.callers().isIgnored(from, nowNs)) {
            fsm.addCandidate(from);
            fsm.enterGather(GatherReason.MERGE_IN_GATHER, nowNs, out);
        }
    }

    @Override
    void onEnded(final NodeId node, final long nowNs, final Effects<MembershipEffect> out) {
        if (fsm.sets().candidates().contains(node)) {
            fsm.enterGatherWithout(node, nowNs, out);
        }
    }

    @Override
    void onCommitToken(final CommitToken token, final long nowNs, final Effects<MembershipEffect> out) {
        if (token.members().equals(fsm.sets().candidates())
                && token.ringId().isYoungerThan(fsm.ringId().seq())
                && token.ringId().representative().equals(token.members().lowest())
                && CommitRound.isTurnOf(fsm.self(), token)) {
            waiting = token;
            takeWaiting(nowNs, out);
        }
    }

    /**
     * Differs from Corosync: a node does not enter a ring unless it has heard every member. Such a ring would depend on
     * retransmissions. A member that remains silent is excluded at the consensus timeout.
     */
    private void takeWaiting(final long nowNs, final Effects<MembershipEffect> out) {
        if (waiting != null && fsm.areHeard(waiting.members())) {
            fsm.enterCommit(waiting, nowNs, out);
        }
    }

    /**
     * The candidates from outside that have not agreed, if all members have, or a majority. Where a minority has no
     * such candidates, its own members count: one may have gone on to another ring.
     */
    NodeSet unready() {
        final NodeSet members = fsm.sets().candidates().and(fsm.installedMembers());
        if (fsm.settlesAtOnce()
                && !fsm.isMajorityRing()
                && members.equals(fsm.sets().candidates())) {
            return members.minus(consensus);
        }
        return fsm.settlesAtOnce() && (members.isSubsetOf(consensus) || fsm.isMajority(consensus.and(members)))
                ? fsm.sets().candidates().minus(consensus).minus(fsm.installedMembers())
                : NodeSet.EMPTY;
    }

    private boolean isOfStranger(final NodeId node) {
        return !fsm.sets().procList().contains(node);
    }

    @Override
    void onDeadline(final MembershipDeadline deadline, final long nowNs, final Effects<MembershipEffect> out) {
        switch (deadline) {
            case JOIN -> fsm.sendJoin(nowNs, out);
            case CONSENSUS -> onConsensusTimeout(nowNs, out);
            case GATHER_TOKEN_LOSS -> {
                // Consensus was reached, but the representative has not sent a commit token. Nodes that have been
                // silent since are excluded.
                RareBranch.COMMIT_TOKEN_NEVER_SENT.reach();
                excludeSilent();
                fsm.enterGather(GatherReason.CONSENSUS_TIMEOUT_AGREED, nowNs, out);
            }
            case SEND_JOIN -> fsm.sendJoinNow(nowNs, out);
            case COMMIT_TOKEN_LOSS, COMMIT_TOKEN_RETRANSMIT, HEARING -> {}
        }
    }

    private void onConsensusTimeout(final long nowNs, final Effects<MembershipEffect> out) {
        if (isAgreed()) {
            consensus = NodeSet.of(fsm.self());
            fsm.awaitCommitToken(nowNs);
        } else {
            excludeSilent();
            fsm.enterGather(GatherReason.CONSENSUS_TIMEOUT_DISAGREED, nowNs, out);
        }
    }

    private void excludeSilent() {
        fsm.exclude(fsm.sets().procList().minus(consensus).minus(fsm.self()));
    }
}
