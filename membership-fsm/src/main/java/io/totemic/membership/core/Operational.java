/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.GatherReason;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.StateName;
import io.totemic.protocol.message.Join;

/** State OPERATIONAL: a ring is installed and messages are ordered on it. */
final class Operational extends MembershipState {

    Operational(final RingFormation fsm) {
        super(fsm);
    }

    @Override
    StateName name() {
        return StateName.OPERATIONAL;
    }

    @Override
    void onJoin(final Join join, final long nowNs, final Effects<MembershipEffect> out) {
        if (fsm.isOfChoice(join)) {
            fsm.yieldToChoice(GatherReason.MERGE_DURING_JOIN, nowNs, out);
            fsm.onJoinAgain(join, nowNs, out);
            return;
        }
        final boolean isMember = fsm.installedMembers().contains(join.sender());
        if (!isMember && (join.isLeave() || fsm.callers().isJoinIgnored(join, nowNs))) {
            return;
        }
        // A JOIN from a member with an older ring sequence was sent before the member entered this ring.
        final boolean isStale = isMember && fsm.ringId().isYoungerThan(join.ringSeq());
        if (isStale || join.failedList().contains(fsm.self())) {
            return;
        }
        if (!isMember
                && fsm.isMajorityRing()
                && !join.failedList().and(fsm.installedMembers()).isEmpty()) {
            // The caller would not enter a ring with all members, so ending this one would gain nothing.
            return;
        }
        if (!isMember && fsm.callers().isTooSoon(join.sender(), nowNs)) {
            fsm.callers().putOff(join, nowNs);
            return;
        }
        final GatherReason reason =
                fsm.sets().coverThoseOf(join) ? GatherReason.JOIN_IN_OPERATIONAL : GatherReason.MERGE_DURING_JOIN;
        fsm.merge(join, nowNs);
        fsm.enterGather(reason, nowNs, out);
        if (isMember && fsm.settlesAtOnce()) {
            // A member may find a node silent before the representative does, which would then wait for its next JOIN.
            fsm.onJoinAgain(join, nowNs, out);
        }
    }

    @Override
    void onForeignMessage(final NodeId from, final long nowNs, final Effects<MembershipEffect> out) {
        if (!fsm.callers().isIgnored(from, nowNs) && !fsm.callers().isTooSoon(from, nowNs)) {
            fsm.addCandidate(from);
            fsm.enterGather(GatherReason.FOREIGN_MESSAGE_IN_OPERATIONAL, nowNs, out);
        }
    }

    @Override
    void onMergeDetect(final NodeId from, final long nowNs, final Effects<MembershipEffect> out) {
        if (!fsm.callers().isIgnored(from, nowNs) && !fsm.callers().isTooSoon(from, nowNs)) {
            fsm.addCandidate(from);
            fsm.enterGather(GatherReason.MERGE_IN_OPERATIONAL, nowNs, out);
        }
    }

    @Override
    void onHearingOfMember(final long nowNs, final Effects<MembershipEffect> out) {
        fsm.admitCaller(nowNs, out);
    }

    @Override
    void onDeadline(final MembershipDeadline deadline, final long nowNs, final Effects<MembershipEffect> out) {
        if (deadline == MembershipDeadline.HEARING) {
            fsm.announceHearing(nowNs, out);
        }
    }

    @Override
    void onTokenLost(final long nowNs, final Effects<MembershipEffect> out) {
        fsm.enterGather(GatherReason.TOKEN_LOST_IN_OPERATIONAL, nowNs, out);
    }

    @Override
    void onEnded(final NodeId node, final long nowNs, final Effects<MembershipEffect> out) {
        if (fsm.installedMembers().contains(node)) {
            fsm.enterGatherWithout(node, nowNs, out);
        }
    }

    @Override
    void onFailedToReceive(final long nowNs, final Effects<MembershipEffect> out) {
        fsm.enterGatherHavingFailedToReceive(nowNs, out);
    }
}
