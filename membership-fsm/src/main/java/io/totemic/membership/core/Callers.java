/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import io.totemic.protocol.Deadlines;
import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.StateName;
import io.totemic.protocol.message.Hearing;
import io.totemic.protocol.message.Join;
import io.totemic.protocol.message.MergeDetect;

/**
 * Decides what a node does about nodes outside its ring that reach it: ignore them, wait until all members hear them,
 * or merge. {@link Connectivity} has the facts.
 */
final class Callers {

    private final RingFormation fsm;
    private final Connectivity connectivity;
    private final Deadlines<MembershipDeadline> deadlines;

    Callers(final RingFormation fsm, final Connectivity connectivity, final Deadlines<MembershipDeadline> deadlines) {
        this.fsm = fsm;
        this.connectivity = connectivity;
        this.deadlines = deadlines;
    }

    /** Whether frames of {@code node} are ignored; counts the frame if so. */
    boolean isIgnored(final NodeId node, final long nowNs) {
        final boolean isIgnored = connectivity.isQuarantined(node, nowNs);
        if (isIgnored) {
            connectivity.ignored(node);
            announceHearingSoon(nowNs);
        }
        return isIgnored;
    }

    /** The same for a JOIN, unless it comes from a ring with which this one wants to merge, or which invites it. */
    boolean isJoinIgnored(final Join join, final long nowNs) {
        return !isOfPartner(join)
                && !connectivity.isInvitation(join, nowNs)
                && !isCallOfMajority(join, nowNs)
                && isIgnored(join.sender(), nowNs);
    }

    /**
     * Whether the JOIN comes from the ring with which this one wants to merge. If that ring has chosen another partner,
     * following it would bring nodes together that miss each other, and {@link #isCallOfMajority} would admit them.
     */
    private boolean isOfPartner(final Join join) {
        return connectivity.isWanted(join.sender())
                && (!fsm.settlesAtOnce() || join.procList().contains(fsm.self()));
    }

    /**
     * Whether the JOIN invites this node, which is alone, into a majority. Its sender would wait for a node that
     * ignored it.
     */
    private boolean isCallOfMajority(final Join join, final long nowNs) {
        final NodeSet invited = join.procList().minus(join.failedList());
        return fsm.settlesAtOnce()
                && fsm.installedMembers().size() <= 1
                && invited.contains(fsm.self())
                && fsm.isMajority(invited)
                && !connectivity.isWaiting(join.sender(), nowNs);
    }

    /**
     * Whether to keep the ring for now although {@code caller} calls from outside, because not all members hear it. If
     * this node hears it, the other members are informed.
     */
    boolean isTooSoon(final NodeId caller, final long nowNs) {
        if (fsm.installedMembers().size() == 1 || !connectivity.isTooSoon(caller, fsm.installedMembers(), nowNs)) {
            return false;
        }
        if (connectivity.isNewToOthers(caller, nowNs)) {
            deadlines.set(MembershipDeadline.HEARING, nowNs);
        } else {
            announceHearingSoon(nowNs);
        }
        return true;
    }

    /** Defers a JOIN that arrived too early until this node enters GATHER. */
    void putOff(final Join join, final long nowNs) {
        connectivity.putOff(join, nowNs);
    }

    /**
     * Schedules a report of the nodes that this node hears, if it is OPERATIONAL and there is a reason for a report.
     */
    void announceHearingSoon(final long nowNs) {
        if (fsm.stateName() == StateName.OPERATIONAL
                && !deadlines.isArmed(MembershipDeadline.HEARING)
                && connectivity.isTelling(nowNs)) {
            deadlines.set(MembershipDeadline.HEARING, nowNs + fsm.settings().mergeNs());
        }
    }

    /**
     * Reports the nodes that this node hears. Returns the members of another ring if all members of both rings want to
     * merge; otherwise nobody.
     */
    NodeSet announceHearing(final long nowNs, final Effects<MembershipEffect> out) {
        final Hearing hearing = connectivity.hearing(fsm.ringId(), fsm.installedMembers(), nowNs);
        out.add(new MembershipEffect.SendMergeDetect(new MergeDetect(fsm.self(), fsm.ringId(), hearing)));
        connectivity.newFaults(nowNs).forEach(fault -> out.add(new MembershipEffect.LinkFaultFound(fault)));
        final Connectivity.Partner partner = connectivity.agreedPartner(fsm.ringId(), fsm.installedMembers(), nowNs);
        if (partner == null) {
            announceHearingSoon(nowNs);
            return NodeSet.EMPTY;
        }
        return partner.members();
    }
}
