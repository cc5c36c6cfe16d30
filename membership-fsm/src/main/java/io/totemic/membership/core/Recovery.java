/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.GatherReason;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.SequenceNumbers;
import io.totemic.protocol.StateName;
import io.totemic.protocol.message.CommitToken;
import io.totemic.protocol.message.Join;

/**
 * State RECOVERY: the new ring exists; before it is installed, its members exchange missing messages of their old
 * rings.
 */
final class Recovery extends MembershipState {

    private final RecoveryPlan plan;
    private final CommitToken forwarded;
    private boolean isTokenStarted;

    Recovery(final RingFormation fsm, final RecoveryPlan plan, final CommitToken forwarded) {
        super(fsm);
        this.plan = plan;
        this.forwarded = forwarded;
    }

    @Override
    StateName name() {
        return StateName.RECOVERY;
    }

    @Override
    void onCommitToken(final CommitToken token, final long nowNs, final Effects<MembershipEffect> out) {
        // Differs from Corosync: the second rotation is complete only when a token returns that was forwarded after
        // this node forwarded it. A retransmission from the last hop of the first rotation differs from it only in its
        // token seq.
        final boolean wentRound =
                plan.members().size() == 1 || SequenceNumbers.isAfter(token.tokenSeq(), forwarded.tokenSeq());
        if (!isTokenStarted
                && wentRound
                && token.ringId().equals(plan.ringId())
                && plan.ringId().representative().equals(fsm.self())) {
            isTokenStarted = true;
            fsm.stopCommitTokenRetransmission();
            out.add(new MembershipEffect.StartToken(plan.ringId()));
        }
    }

    @Override
    void onFirstToken() {
        fsm.stopCommitTokenRetransmission();
    }

    @Override
    void onJoin(final Join join, final long nowNs, final Effects<MembershipEffect> out) {
        if (fsm.isFromMemberOf(forwarded, join)) {
            fsm.mergeUnlessExcluded(join, nowNs);
            fsm.enterGather(GatherReason.JOIN_IN_RECOVERY, nowNs, out);
        }
    }

    @Override
    void onEnded(final NodeId node, final long nowNs, final Effects<MembershipEffect> out) {
        if (plan.members().contains(node)) {
            RareBranch.MEMBER_ENDS_IN_RECOVERY.reach();
            fsm.enterGatherWithout(node, nowNs, out);
        }
    }

    @Override
    void onTokenLost(final long nowNs, final Effects<MembershipEffect> out) {
        RareBranch.TOKEN_LOST_IN_RECOVERY.reach();
        fsm.enterGather(GatherReason.TOKEN_LOST_IN_RECOVERY, nowNs, out);
    }

    @Override
    void onFailedToReceive(final long nowNs, final Effects<MembershipEffect> out) {
        RareBranch.FAILURE_TO_RECEIVE_IN_RECOVERY.reach();
        fsm.enterGatherHavingFailedToReceive(nowNs, out);
    }

    @Override
    void onRecoveryComplete(final long nowNs, final Effects<MembershipEffect> out) {
        fsm.enterOperational(plan, nowNs, out);
    }

    @Override
    void onDeadline(final MembershipDeadline deadline, final long nowNs, final Effects<MembershipEffect> out) {
        if (deadline == MembershipDeadline.COMMIT_TOKEN_RETRANSMIT) {
            fsm.sendCommitToken(forwarded, nowNs, out);
        }
    }
}
