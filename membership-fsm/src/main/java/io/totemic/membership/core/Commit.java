/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.GatherReason;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.StateName;
import io.totemic.protocol.message.CommitToken;
import io.totemic.protocol.message.Join;

/**
 * State COMMIT: the membership is agreed and the commit token rotates.
 *
 * <p>Starts with a preparation phase: this node forwards the token only when the old ring is sealed and the sequence on
 * disk ensures that no restart can reuse the new ring id. The latter usually holds already, except for the first ring
 * after a start. The deadline runs from the start of this phase.
 */
final class Commit extends MembershipState {

    private CommitToken token;
    private SealReport sealed;
    private boolean isPrepared;

    Commit(final RingFormation fsm, final CommitToken token) {
        super(fsm);
        this.token = token;
    }

    @Override
    StateName name() {
        return StateName.COMMIT;
    }

    @Override
    void onSealReport(final SealReport report, final long nowNs, final Effects<MembershipEffect> out) {
        if (report.attempt().equals(token.ringId())) {
            sealed = report;
            sendWhenPrepared(nowNs, out);
        }
    }

    @Override
    void onRingSeqPersisted(final long nowNs, final Effects<MembershipEffect> out) {
        sendWhenPrepared(nowNs, out);
    }

    private void sendWhenPrepared(final long nowNs, final Effects<MembershipEffect> out) {
        if (sealed != null && fsm.isPersisted(token.ringId()) && !isPrepared) {
            isPrepared = true;
            token = CommitRound.fill(token, fsm.installedRingId(), sealed)
                    .restrictedTo(fsm.settings().level())
                    .forwardedBy(fsm.self());
            fsm.sendCommitToken(token, nowNs, out);
        }
    }

    @Override
    void onCommitToken(final CommitToken received, final long nowNs, final Effects<MembershipEffect> out) {
        // Compare the whole ring id, not only its sequence: two representatives with the same knowledge choose the same
        // sequence.
        if (isPrepared
                && received.ringId().equals(token.ringId())
                && received.members().equals(token.members())
                && CommitRound.isComplete(received)
                && CommitRound.hasEntryOf(received, fsm.self(), fsm.installedRingId(), sealed)
                && received.level().compareTo(fsm.settings().level()) <= 0) {
            fsm.enterRecovery(received, sealed, nowNs, out);
        }
    }

    @Override
    void onEnded(final NodeId node, final long nowNs, final Effects<MembershipEffect> out) {
        if (token.members().contains(node)) {
            RareBranch.MEMBER_ENDS_IN_COMMIT.reach();
            fsm.enterGatherWithout(node, nowNs, out);
        }
    }

    @Override
    void onJoin(final Join join, final long nowNs, final Effects<MembershipEffect> out) {
        if (fsm.isFromMemberOf(token, join) || fsm.hasGoneOn(token, join)) {
            fsm.mergeUnlessExcluded(join, nowNs);
            fsm.enterGather(GatherReason.JOIN_IN_COMMIT, nowNs, out);
        }
    }

    @Override
    void onDeadline(final MembershipDeadline deadline, final long nowNs, final Effects<MembershipEffect> out) {
        switch (deadline) {
            case MembershipDeadline.COMMIT_TOKEN_LOSS -> {
                RareBranch.COMMIT_TOKEN_LOST.reach();
                fsm.enterGather(GatherReason.TOKEN_LOST_IN_COMMIT, nowNs, out);
            }
            case MembershipDeadline.COMMIT_TOKEN_RETRANSMIT -> fsm.sendCommitToken(token, nowNs, out);
            case MembershipDeadline.JOIN -> fsm.repeatJoin(nowNs, out);
            default -> {}
        }
    }
}
