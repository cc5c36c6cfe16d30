/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import io.totemic.membership.health.core.Exclusions;
import io.totemic.protocol.Deadlines;
import io.totemic.protocol.Effects;
import io.totemic.protocol.GatherReason;
import io.totemic.protocol.Invariants;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.Release;
import io.totemic.protocol.RingId;
import io.totemic.protocol.StateName;
import io.totemic.protocol.message.CommitToken;
import io.totemic.protocol.message.Join;
import io.totemic.protocol.message.OlderJoin;
import java.util.List;
import java.util.function.LongUnaryOperator;

/**
 * What the states of {@link MembershipFsm} share, and the transitions between them.
 */
final class RingFormation {

    /** Difference between the sequence of a new ring and the highest known one. */
    static final int RING_SEQ_STEP = 4;

    /** Its nodes are those of the nodelist, and others that may be removed only later. */
    private MembershipSettings settings;

    private NodeSet listed;
    final Deadlines<MembershipDeadline> deadlines = new Deadlines<>(MembershipDeadline.class);
    private final JoinSender joins;
    final Exclusions exclusions;
    final Connectivity connectivity;
    private final Callers callers;
    final NodelistExchange nodelists;
    private final RingSeqReservation reservation = new RingSeqReservation();
    final PeerLevels levels;

    private MembershipState state;
    private RingId ringId;
    private RingId installedRingId;
    private NodeSet installedMembers = NodeSet.EMPTY;
    private long highestRingSeq;
    private ProcessSets sets;
    private NodeSet leavers = NodeSet.EMPTY;

    /** The nodes that left before the current ring and have not returned. */
    private NodeSet departed = NodeSet.EMPTY;

    private boolean hasFailedToReceive;
    private boolean hasLeft;
    private boolean hasSilence;
    private NodeSet witnesses = NodeSet.EMPTY;

    RingFormation(final MembershipSettings settings, final LongUnaryOperator random) {
        this.settings = settings;
        listed = settings.configured();
        joins = new JoinSender(settings, deadlines, random);
        exclusions = new Exclusions(settings.self());
        levels = new PeerLevels(settings.level());
        connectivity = new Connectivity(settings, exclusions, levels);
        callers = new Callers(this, connectivity, deadlines);
        nodelists = new NodelistExchange(settings);
        sets = new ProcessSets(NodeSet.of(settings.self()), NodeSet.EMPTY);
    }

    void start(final long storedRingSeq, final long nowNs, final Effects<MembershipEffect> out) {
        Invariants.check(state == null, "the membership protocol can be started only once");
        if (hasLeft) {
            return;
        }
        highestRingSeq = storedRingSeq + 1;
        ringId = new RingId(settings.self(), highestRingSeq);
        installedRingId = ringId;
        reservation.begin(storedRingSeq);
        enterGather(GatherReason.INTERFACE_CHANGE, nowNs, out);
        reservation.reserve(nextRingSeq(), out);
    }

    /**
     * The configuration was reloaded. Deadlines that are set remain. Members and candidates that are no longer in the
     * nodelist stay until a ring is installed without them: they may still hold a quorum lease, so the others must wait
     * for them as for any node that is not heard.
     *
     * @param changed the settings of the same node
     */
    void onSettings(final MembershipSettings changed) {
        listed = changed.configured();
        apply(changed.with(listed.plus(sets.procList()).plus(installedMembers)));
    }

    private void apply(final MembershipSettings changed) {
        settings = changed;
        levels.configure(changed.configured());
        joins.configure(changed);
        nodelists.configure(changed);
        connectivity.configure(changed);
    }

    /** Announces to the other nodes that this node leaves. All later inputs are dropped. */
    void leave(final Effects<MembershipEffect> out) {
        if (!isListening()) {
            hasLeft = true;
            return;
        }
        hasLeft = true;
        deadlines.cancelAll();
        out.add(new MembershipEffect.Suspend());
        out.add(new MembershipEffect.SendJoin(new Join(
                self(),
                sets.procList().minus(self()),
                sets.failedList().plus(self()),
                ringId.seq(),
                true,
                settings.level(),
                nodelists.edition(),
                Release.UNKNOWN)));
    }

    boolean isListening() {
        return state != null && !hasLeft;
    }

    MembershipState state() {
        return state;
    }

    StateName stateName() {
        return state == null ? null : state.name();
    }

    RingId ringId() {
        return ringId;
    }

    RingId installedRingId() {
        return installedRingId;
    }

    NodeSet installedMembers() {
        return installedMembers;
    }

    boolean hasDeparted(final NodeId node) {
        return departed.contains(node);
    }

    /** Notes what a JOIN or LEAVE says of its sender, and passes it to the state. */
    void onJoin(final Join join, final long nowNs, final Effects<MembershipEffect> out) {
        connectivity.heard(join.sender(), nowNs);
        levels.heard(join);
        highestRingSeq = RingId.youngerSeq(highestRingSeq, join.ringSeq());
        if (!join.isLeave()) {
            departed = departed.minus(join.sender());
        } else {
            if (join.sender().equals(self())) {
                return;
            }
            leavers = leavers.plus(join.sender());
            connectivity.left(join.sender());
        }
        state.onJoin(join, nowNs, out);
        reservation.reserve(nextRingSeq(), out);
    }

    /**
     * Gives up a node that is too old. If it waits for this node, it gets a JOIN that excludes it, which every release
     * answers by excluding this node. So its ring goes on without a consensus timeout, and ignores this node from then
     * on, as it would behind a missing link. The JOIN goes to no other node, because it would end the ring of this one.
     */
    void turnAway(final OlderJoin join, final long nowNs, final Effects<MembershipEffect> out) {
        if (join.candidates().contains(self())) {
            final NodeSet older = NodeSet.of(join.sender());
            out.add(new MembershipEffect.SendRefusal(
                    join.sender(),
                    new Join(
                            self(),
                            older.plus(self()),
                            older,
                            join.ringSeq(),
                            false,
                            settings.level(),
                            join.nodelist(),
                            settings.release())));
        }
        state.onEnded(join.sender(), nowNs, out);
    }

    void onRingSeqPersisted(final long seq, final long nowNs, final Effects<MembershipEffect> out) {
        reservation.persisted(seq);
        state.onRingSeqPersisted(nowNs, out);
        reservation.reserve(nextRingSeq(), out);
    }

    NodeId self() {
        return settings.self();
    }

    MembershipSettings settings() {
        return settings;
    }

    Callers callers() {
        return callers;
    }

    ProcessSets sets() {
        return sets;
    }

    boolean hasFailedToReceive() {
        return hasFailedToReceive;
    }

    /**
     * A sequence younger than all known ones. If the highest known sequence, which came from another node, is so far
     * away that the result would be older than the current ring, it is derived from the current ring instead.
     */
    long nextRingSeq() {
        final long next = highestRingSeq + RING_SEQ_STEP;
        return RingId.isYounger(next, ringId.seq()) ? next : ringId.seq() + RING_SEQ_STEP;
    }

    /** Goes on as if an attempt with this sequence had failed, so that JOINs tell the representative to exceed it. */
    void skipTo(final long seq, final Effects<MembershipEffect> out) {
        if (RingId.isYounger(seq, ringId.seq())) {
            ringId = new RingId(self(), seq);
            highestRingSeq = RingId.youngerSeq(highestRingSeq, seq);
            reservation.reserve(nextRingSeq(), out);
        }
    }

    /** Admits a caller that all members hear by now. */
    void admitCaller(final long nowNs, final Effects<MembershipEffect> out) {
        final NodeId caller = connectivity.callerHeardByAll(installedMembers, nowNs);
        if (caller != null) {
            addCandidate(caller);
            enterGather(GatherReason.MERGE_IN_OPERATIONAL, nowNs, out);
        }
    }

    boolean isPersisted(final RingId attempt) {
        return reservation.covers(attempt.seq());
    }

    /** Whether the next ring, or the one that is being formed, needs a sequence that is not on disk yet. */
    boolean isWaitingForDisk() {
        return state != null && !reservation.covers(state instanceof Commit ? ringId.seq() : nextRingSeq());
    }

    /**
     * Whether disagreements with other rings are settled at once instead of by the consensus timeout. That can cost a
     * small ring a member while links are missing, so only {@code totemic.silence} asks for it.
     */
    boolean settlesAtOnce() {
        return hasSilence && !installedMembers.isEmpty();
    }

    void onSilenceInForce(final boolean isInForce) {
        hasSilence = isInForce;
    }

    /** Whether the last installed ring has most nodes of the nodelist, and decides by itself whom it admits. */
    boolean isMajorityRing() {
        return settlesAtOnce() && isMajority(installedMembers);
    }

    void onWitnesses(final NodeSet nodes) {
        witnesses = nodes;
    }

    boolean isMajority(final NodeSet nodes) {
        return 2 * nodes.size() > settings.configured().size();
    }

    boolean areHeard(final NodeSet nodes) {
        return connectivity.areHeard(nodes);
    }

    /** Passes a JOIN that has just been merged to the round that it has started. */
    void onJoinAgain(final Join join, final long nowNs, final Effects<MembershipEffect> out) {
        state.onJoin(join, nowNs, out);
    }

    void merge(final Join join, final long nowNs) {
        if (isDoubtfulAccusation(join)) {
            // The sender may seem sick only because this node is. If it is right, others will repeat its accusation.
            RareBranch.DOUBTFUL_ACCUSATION_IGNORED.reach();
            return;
        }
        if (join.failedList().contains(self()) && mayBeBelievedAgainst(join.sender())) {
            // Differs from Corosync. This node now excludes its accuser, and a member that heard of that before it
            // heard the accusation would give up the healthy one of the two.
            joins.holdBack(nowNs);
        }
        sets = sets.merge(join, self(), installedMembers);
        if (settlesAtOnce()
                && !installedMembers.contains(join.sender())
                && !sets.failedList().contains(join.sender())) {
            settleDisagreement(join);
        }
        // Nodes that know nothing of a sick node would bring it along.
        exclude(exclusions.unfit().and(sets.procList()).minus(installedMembers));
        // A node of the previous release shares rings with nodes that are too old for this one.
        exclude(levels.refused().and(sets.procList()));
    }

    /**
     * Whether other nodes may count both this node and its accuser as members, and so adopt the failed list of either.
     * A node that is alone cannot tell, since they may not have noticed yet that it has restarted or left their ring.
     */
    private boolean mayBeBelievedAgainst(final NodeId accuser) {
        return installedMembers.size() <= 1 || installedMembers.contains(accuser);
    }

    /**
     * Whether a member that answers badly wants to drop one that answers well. Differs from Corosync, which believes
     * every member, although a node that receives hardly anything finds all others silent.
     */
    private boolean isDoubtfulAccusation(final Join join) {
        final NodeSet sound = witnesses.and(sets.candidates()).and(installedMembers);
        return installedMembers.contains(join.sender())
                && !sound.contains(join.sender())
                && !join.failedList().contains(self())
                && !join.failedList().and(sound).isEmpty()
                && isMajority(sound);
    }

    /**
     * Differs from Corosync, where a node from another ring that has excluded somebody costs a consensus timeout,
     * because nobody adopts its failed list. Here the list is adopted if one of the two sides is a majority, and if it
     * names no member of this ring. A majority gives up a stranger that wants to drop its members.
     */
    private void settleDisagreement(final Join join) {
        final boolean dropsMembers =
                !join.failedList().and(sets.candidates()).and(installedMembers).isEmpty();
        if (dropsMembers && isMajorityRing()) {
            RareBranch.STRANGER_WOULD_DROP_MEMBERS.reach();
            exclude(NodeSet.of(join.sender()));
        } else if (!dropsMembers
                && (isMajorityRing() || isMajority(join.procList().minus(join.failedList())))) {
            exclude(join.failedList());
        }
    }

    void mergeUnlessExcluded(final Join join, final long nowNs) {
        if (!sets.coverThoseOf(join) && !sets.failedList().contains(join.sender())) {
            merge(join, nowNs);
        }
    }

    void addCandidate(final NodeId node) {
        sets = sets.withCandidate(node);
    }

    void exclude(final NodeSet nodes) {
        sets = sets.withFailed(nodes);
    }

    void standAlone() {
        hasFailedToReceive = false;
        sets = new ProcessSets(NodeSet.of(self()), NodeSet.EMPTY);
    }

    /**
     * Whether {@code join} may abort the attempt to form a ring in COMMIT or RECOVERY: it must come from a member of
     * that ring and must not be older than the attempt.
     */
    boolean isFromMemberOf(final CommitToken attempt, final Join join) {
        return attempt.members().contains(join.sender()) && !RingId.isYounger(ringId.seq(), join.ringSeq());
    }

    /**
     * Whether a member has abandoned the attempt. Differs from Corosync: a member whose JOIN adds nodes to the agreed
     * sets, or that leaves, has continued without receiving the commit token and will not accept it. The sets of a node
     * only grow, so such a JOIN cannot be an old one. Waiting would cost a token timeout.
     */
    boolean hasGoneOn(final CommitToken attempt, final Join join) {
        return !join.sender().equals(self()) && attempt.members().contains(join.sender()) && !sets.coverThoseOf(join);
    }

    /** Sends a JOIN, after a random delay if {@code send_join} is set. */
    void sendJoin(final long nowNs, final Effects<MembershipEffect> out) {
        joins.send(this::nextJoin, nowNs, out);
    }

    void sendJoinNow(final long nowNs, final Effects<MembershipEffect> out) {
        joins.sendNow(nextJoin(), nowNs, out);
    }

    void repeatJoin(final long nowNs, final Effects<MembershipEffect> out) {
        joins.repeat(nowNs, out);
    }

    private Join nextJoin() {
        return new Join(
                self(),
                sets.procList(),
                sets.failedList(),
                ringId.seq(),
                false,
                settings.level(),
                nodelists.edition(),
                settings.release());
    }

    /**
     * Reports the nodes that this node hears, and starts merging with another ring if all members of both rings want
     * it.
     */
    void announceHearing(final long nowNs, final Effects<MembershipEffect> out) {
        final NodeSet partners = callers.announceHearing(nowNs, out);
        if (!partners.isEmpty()) {
            partners.forEach(this::addCandidate);
            enterGather(GatherReason.MERGE_IN_OPERATIONAL, nowNs, out);
        } else if (connectivity.isChoiceAgreed(nowNs)) {
            yieldToChoice(GatherReason.MERGE_IN_OPERATIONAL, nowNs, out);
        }
    }

    /** Whether the sender of this JOIN has left its ring for the majority that this node has chosen too. */
    boolean isOfChoice(final Join join) {
        return connectivity.choice().contains(join.sender()) && setsOfChoice().equalThoseOf(join);
    }

    /** Leaves the ring for the chosen majority. */
    void yieldToChoice(final GatherReason reason, final long nowNs, final Effects<MembershipEffect> out) {
        sets = setsOfChoice();
        connectivity.onYielding(nowNs);
        enterGather(reason, nowNs, out);
    }

    /** All other nodes count as failed, so the members have equal sets at once, and nobody else is waited for. */
    private ProcessSets setsOfChoice() {
        return new ProcessSets(settings.configured(), settings.configured().minus(connectivity.choice()));
    }

    /**
     * A member has agreed. Differs from Corosync: if that happens just before the consensus timeout, this node may have
     * been cut off until now, so the other members get time to repeat their JOINs.
     */
    void awaitFurtherJoins(final long nowNs) {
        final long graceNs = Math.min(2 * settings.joinPauseMaxNs(), settings.consensusNs() / 2);
        deadlines.postpone(MembershipDeadline.CONSENSUS, nowNs + graceNs);
    }

    void awaitCommitToken(final long nowNs) {
        deadlines.set(MembershipDeadline.GATHER_TOKEN_LOSS, nowNs + settings.tokenNs());
    }

    void sendCommitToken(final CommitToken token, final long nowNs, final Effects<MembershipEffect> out) {
        deadlines.set(MembershipDeadline.COMMIT_TOKEN_RETRANSMIT, nowNs + settings.tokenRetransmitNs());
        out.add(new MembershipEffect.SendCommitToken(token.members().successorOf(self()), token));
    }

    void stopCommitTokenRetransmission() {
        deadlines.cancel(MembershipDeadline.COMMIT_TOKEN_RETRANSMIT);
    }

    void enterGatherHavingFailedToReceive(final long nowNs, final Effects<MembershipEffect> out) {
        RareBranch.NODE_FAILS_TO_RECEIVE.reach();
        hasFailedToReceive = true;
        exclude(NodeSet.of(self()));
        enterGather(GatherReason.FAILED_TO_RECEIVE, nowNs, out);
    }

    void enterGatherWithout(final NodeId ended, final long nowNs, final Effects<MembershipEffect> out) {
        exclude(NodeSet.of(ended));
        enterGather(GatherReason.NODE_ENDED, nowNs, out);
    }

    void enterGather(final GatherReason reason, final long nowNs, final Effects<MembershipEffect> out) {
        deadlines.cancelAll();
        addCandidate(self());
        final boolean isBegin = state == null || state instanceof Operational;
        // A caller has to answer a JOIN with the exclusion first, so its deferred one is of no use.
        final boolean isLeftAlone =
                reason == GatherReason.NODE_SILENT && sets.candidates().size() == 1;
        final List<Join> putOff =
                isBegin && !isLeftAlone ? connectivity.putOffSince(nowNs - settings.joinPauseMaxNs()) : List.of();
        if (isBegin) {
            connectivity.gatherBegins(nowNs);
            putOff.forEach(join -> mergeUnlessExcluded(join, nowNs));
        }
        state = new Gather(this);
        out.add(new MembershipEffect.Suspend());
        out.add(entered(StateName.GATHER, reason));
        joins.begin();
        sendJoin(nowNs, out);
        deadlines.set(MembershipDeadline.CONSENSUS, nowNs + settings.consensusNs());
        for (final Join join : putOff) {
            connectivity.heard(join.sender(), nowNs);
            state.onJoin(join, nowNs, out);
        }
    }

    void enterCommit(final CommitToken token, final long nowNs, final Effects<MembershipEffect> out) {
        Invariants.check(state instanceof Gather, "cannot enter COMMIT from %s: there was no consensus", state.name());
        Invariants.check(
                token.ringId().isYoungerThan(ringId.seq()), "ring %s is not younger than %s", token.ringId(), ringId);
        if (deadlines.isArmed(MembershipDeadline.SEND_JOIN)) {
            RareBranch.JOIN_SENT_JUST_BEFORE_COMMIT.reach();
            // The other nodes must have heard this one before they accept the token.
            sendJoinNow(nowNs, out);
        }
        deadlines.cancelAll();
        ringId = token.ringId();
        highestRingSeq = RingId.youngerSeq(highestRingSeq, ringId.seq());
        state = new Commit(this, token);
        deadlines.set(MembershipDeadline.COMMIT_TOKEN_LOSS, nowNs + settings.tokenNs());
        joins.begin();
        joins.repeatLater(nowNs);
        out.add(entered(StateName.COMMIT, null));
        out.add(new MembershipEffect.Seal(ringId));
        reservation.reserve(nextRingSeq(), out);
    }

    void enterRecovery(
            final CommitToken token, final SealReport sealed, final long nowNs, final Effects<MembershipEffect> out) {
        Invariants.check(
                state instanceof Commit && token.ringId().equals(ringId),
                "cannot enter RECOVERY from %s: commit token of ring %s was never accepted",
                state.name(),
                token.ringId());
        deadlines.cancelAll();
        final NodeSet transitional = CommitRound.transitionalMembers(token, installedRingId, installedMembers);
        final RecoveryPlan plan = new RecoveryPlan(
                ringId,
                token.members(),
                installedRingId,
                installedMembers,
                transitional,
                CommitRound.isExchangeNeeded(token, transitional),
                CommitRound.sendsFromSeq(token, transitional, self()),
                CommitRound.highestDelivered(token, transitional, sealed),
                token.level());
        final CommitToken forwarded = token.forwardedBy(self());
        state = new Recovery(this, plan, forwarded);
        out.add(entered(StateName.RECOVERY, null));
        out.add(new MembershipEffect.Recover(plan));
        sendCommitToken(forwarded, nowNs, out);
    }

    void enterOperational(final RecoveryPlan plan, final long nowNs, final Effects<MembershipEffect> out) {
        Invariants.check(state instanceof Recovery, "cannot enter OPERATIONAL from %s", state.name());
        deadlines.cancelAll();
        out.add(new MembershipEffect.Install(plan));
        out.add(new MembershipEffect.StateEntered(
                StateName.OPERATIONAL,
                null,
                ringId,
                plan.joined(),
                plan.left(),
                plan.left().minus(leavers)));
        levels.installed(plan, out);
        connectivity.onRingChange(installedRingId, installedMembers, plan.members());
        connectivity
                .installed(plan.members(), installedMembers, sets.procList(), leavers, nowNs)
                .forEach((node, holdNs) -> out.add(new MembershipEffect.Quarantined(node, holdNs)));
        installedRingId = ringId;
        installedMembers = plan.members();
        sets = new ProcessSets(installedMembers, NodeSet.EMPTY);
        departed = leavers.minus(installedMembers);
        leavers = NodeSet.EMPTY;
        hasFailedToReceive = false;
        if (!settings.configured().equals(listed)) {
            apply(settings.with(listed.plus(installedMembers)));
        }
        state = new Operational(this);
        callers.announceHearingSoon(nowNs);
    }

    private MembershipEffect entered(final StateName entered, final GatherReason reason) {
        return new MembershipEffect.StateEntered(entered, reason, ringId, NodeSet.EMPTY, NodeSet.EMPTY, NodeSet.EMPTY);
    }
}
