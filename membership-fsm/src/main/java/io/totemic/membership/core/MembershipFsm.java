/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import io.totemic.protocol.Capabilities;
import io.totemic.protocol.ClusterId;
import io.totemic.protocol.Deadlines;
import io.totemic.protocol.Effects;
import io.totemic.protocol.Invariants;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.SharedCapabilities;
import io.totemic.protocol.message.CommitToken;
import io.totemic.protocol.message.Join;
import io.totemic.protocol.message.MergeDetect;
import io.totemic.protocol.message.Nodelist;
import java.util.List;
import java.util.function.LongUnaryOperator;

/**
 * The membership protocol of one node. It agrees with the other nodes on the members of the next ring.
 *
 * <pre>
 * input              OPERATIONAL            GATHER                       COMMIT                     RECOVERY
 * JOIN, stale        dropped                as any JOIN                  dropped; if it adds nodes  dropped
 *                                                                        GATHER 13
 * JOIN, excluding us dropped                as any JOIN                  as any JOIN                as any JOIN
 * JOIN               merge; GATHER 11, 12   equal: consensus, perhaps    from a member, not older:  the same,
 *                                           COMMIT; new: merge,          merge; GATHER 13           GATHER 14
 *                                           GATHER 11, perhaps COMMIT
 * foreign message    add; GATHER 7          unknown: add; GATHER 8       dropped                    dropped
 * merge detect       add; GATHER 9          unknown: add; GATHER 10      dropped                    dropped
 * commit token       dropped                our candidates, our turn:    second rotation: RECOVERY  representative:
 *                                           COMMIT                                                  start token
 * token lost         GATHER 2               dropped                      dropped                    GATHER 5
 * failed to receive  GATHER 6               dropped                      dropped                    GATHER 6
 * node ended         a member: exclude,     a candidate: exclude,        a member: exclude,         the same
 *                    GATHER 16              GATHER 16                    GATHER 16
 * node silent        exclude; GATHER 17     the same                     the same                   the same
 * lease ended        GATHER 18              dropped                      dropped                    dropped
 * seal report,       dropped                dropped                      after both: send           dropped
 *   ring seq on disk                                                     commit token
 * recovery complete  dropped                dropped                      dropped                    OPERATIONAL
 * JOIN deadline      -                      JOIN again                   JOIN again                 -
 * consensus          -                      agreed: await commit token;  -                          -
 *                                           else exclude, GATHER 0
 * commit token loss  -                      exclude; GATHER 3            GATHER 4                   -
 * commit token       -                      -                            send again                 send again
 *   retransmit
 * send JOIN          -                      JOIN                         -                          -
 * hearing            report heard nodes;    -                            -                          -
 *                    agreed partner: add
 *                    its members, GATHER 9
 * </pre>
 *
 * <p>A JOIN, foreign message or merge detect from a quarantined node ({@link Connectivity}) is dropped in OPERATIONAL,
 * and in GATHER unless the node is a candidate. In OPERATIONAL, a frame from any other node outside the ring has no
 * effect until all members hear that node, for at most 1.6 s with the default {@code merge}; members that hear it
 * report this to the others. Its JOIN is processed when GATHER is entered, which may lead to COMMIT at once. In GATHER,
 * a commit token is deferred until all its members have been heard.
 *
 * <p>Not thread-safe; called only by the membership actor. Source: paper section 5.
 */
public final class MembershipFsm {

    /** Difference between the sequence of a new ring and the highest known one. */
    static final int RING_SEQ_STEP = 4;

    /** Its nodes are those of the nodelist, and others that may be removed only later. */
    private MembershipSettings settings;

    private NodeSet listed;
    private final Deadlines<MembershipDeadline> deadlines = new Deadlines<>(MembershipDeadline.class);
    private final JoinSender joins;
    private final Connectivity connectivity;
    private final Callers callers;
    private final NodelistExchange nodelists;
    private final RingSeqReservation reservation = new RingSeqReservation();
    private final PeerCapabilities understanding;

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

    /**
     * Creates the protocol of a node that has not started.
     *
     * @param random returns a random number from 0 (inclusive) to its argument (exclusive)
     */
    public MembershipFsm(final MembershipSettings settings, final LongUnaryOperator random) {
        this.settings = settings;
        listed = settings.configured();
        joins = new JoinSender(settings, deadlines, random);
        connectivity = new Connectivity(settings);
        callers = new Callers(this, connectivity, deadlines);
        nodelists = new NodelistExchange(settings);
        understanding = new PeerCapabilities(settings.capabilities());
        sets = new ProcessSets(NodeSet.of(settings.self()), NodeSet.EMPTY);
    }

    /**
     * Starts the protocol by entering GATHER. Does nothing if this node has already left.
     *
     * @param storedRingSeq the sequence loaded from disk, or an initial one. It is incremented, so that a node that
     *     restarts cannot take part in a former ring
     */
    public void start(final long storedRingSeq, final long nowNs, final Effects<MembershipEffect> out) {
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
    public void onSettings(final MembershipSettings changed) {
        listed = changed.configured();
        apply(changed.with(listed.plus(sets.procList()).plus(installedMembers)));
    }

    private void apply(final MembershipSettings changed) {
        settings = changed;
        joins.configure(changed);
        nodelists.configure(changed);
        connectivity.configure(changed);
    }

    /** This node has the edition of the nodelist with this number, or a later one. */
    public void onEdition(
            final ClusterId cluster, final long number, final long nowNs, final Effects<MembershipEffect> out) {
        if (nodelists.onEdition(cluster, number) && isListening() && state instanceof Gather) {
            sendJoinNow(nowNs, out);
        }
    }

    /** Another node has sent its nodelist. */
    public void onNodelist(final Nodelist message, final long nowNs, final Effects<MembershipEffect> out) {
        if (isListening() && settings.configured().contains(message.sender())) {
            nodelists.onNodelist(message, nowNs, out);
        }
    }

    /** A JOIN or LEAVE arrived, possibly from this node itself. */
    public void onJoin(final Join join, final long nowNs, final Effects<MembershipEffect> out) {
        if (!isListening()
                || !settings.configured().contains(join.sender())
                || nodelists.isOfOtherEdition(join, nowNs, out)) {
            return;
        }
        connectivity.heard(join.sender(), nowNs);
        understanding.heard(join);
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
        state.onJoin(onlyConfigured(join), nowNs, out);
        reservation.reserve(nextRingSeq(), out);
    }

    /** A data frame arrived that belongs neither to the current ring nor to the previous one. */
    public void onForeignMessage(
            final NodeId from, final RingId foreign, final long nowNs, final Effects<MembershipEffect> out) {
        // The last frames of a node that has left can arrive after the next ring was formed. If the node has returned,
        // its JOINs and merge detects show it.
        final boolean isLate = departed.contains(from) && !foreign.isYoungerThan(ringId.seq());
        if (isListening() && isForeign(from, foreign) && !isLate) {
            connectivity.shown(from, nowNs);
            state.onForeignMessage(from, nowNs, out);
        }
    }

    /** A merge detect arrived. */
    public void onMergeDetect(final MergeDetect message, final long nowNs, final Effects<MembershipEffect> out) {
        if (!isListening()) {
            return;
        }
        connectivity.received(message, nowNs);
        if (isForeign(message.sender(), message.ringId())) {
            nodelists.onOtherRing(message.sender(), nowNs, out);
            state.onMergeDetect(message.sender(), nowNs, out);
        } else if (installedMembers.contains(message.sender())) {
            state.onHearingOfMember(nowNs, out);
        }
        callers.announceHearingSoon(nowNs);
    }

    /** The commit token arrived from the previous member or from this node itself. */
    public void onCommitToken(final CommitToken token, final long nowNs, final Effects<MembershipEffect> out) {
        if (isListening() && token.members().contains(self())) {
            state.onCommitToken(token, nowNs, out);
        }
    }

    /** The token holder has received no token of ring {@code lost} within the token timeout. */
    public void onTokenLost(final RingId lost, final long nowNs, final Effects<MembershipEffect> out) {
        if (isListening() && lost.equals(ringId)) {
            state.onTokenLost(nowNs, out);
        }
    }

    /**
     * The token holder has found that the aru of {@code ring} does not advance because this node fails to receive
     * messages.
     */
    public void onFailedToReceive(final RingId ring, final long nowNs, final Effects<MembershipEffect> out) {
        if (isListening() && ring.equals(ringId)) {
            state.onFailedToReceive(nowNs, out);
        }
    }

    /**
     * The host of {@code node} reports that its process has ended, so there is no need to wait for a timeout. If the
     * report is wrong, the node is excluded nevertheless and returns with its next JOIN, like a node that was
     * temporarily unreachable.
     */
    public void onEnded(final NodeId node, final long nowNs, final Effects<MembershipEffect> out) {
        if (isListening() && !node.equals(self())) {
            state.onEnded(node, nowNs, out);
        }
    }

    /** Pulses show that the ring is better off without these nodes, so there is no need to wait for a timeout. */
    public void onSilent(final NodeSet nodes, final long nowNs, final Effects<MembershipEffect> out) {
        final NodeSet silent = sets.candidates().and(nodes).minus(self());
        if (isListening() && !silent.isEmpty()) {
            exclude(silent);
            enterGather(GatherReason.NODE_SILENT, nowNs, out);
        }
    }

    /** This node cannot continue on {@code ring} with the lease that it has. */
    public void onLeaseEnded(final RingId ring, final long nowNs, final Effects<MembershipEffect> out) {
        if (isListening() && ring.equals(ringId) && state instanceof Operational) {
            enterGather(GatherReason.LEASE_ENDED, nowNs, out);
        }
    }

    /** From now on, calls of these nodes are ignored because of their pulses. */
    public void onKeptOut(final NodeSet nodes) {
        connectivity.keepOut(nodes);
    }

    /** Readmits all nodes that were excluded for a time because they were lost too often, and returns them. */
    public List<NodeId> readmit(final long nowNs) {
        return connectivity.readmit(nowNs);
    }

    /** The old ring is sealed; the report states what this node has received of it. */
    public void onSealReport(final SealReport report, final long nowNs, final Effects<MembershipEffect> out) {
        if (isListening()) {
            state.onSealReport(report, nowNs, out);
        }
    }

    /** Sequence {@code seq} is on disk. */
    public void onRingSeqPersisted(final long seq, final long nowNs, final Effects<MembershipEffect> out) {
        if (isListening()) {
            reservation.persisted(seq);
            state.onRingSeqPersisted(nowNs, out);
            reservation.reserve(nextRingSeq(), out);
        }
    }

    /** The first ORF token of {@code ring} was accepted. No node needs the commit token of this node any longer. */
    public void onFirstToken(final RingId ring) {
        if (isListening() && ring.equals(ringId)) {
            state.onFirstToken();
        }
    }

    /** All members of {@code ring} have received all available messages of their old rings. */
    public void onRecoveryComplete(final RingId ring, final long nowNs, final Effects<MembershipEffect> out) {
        if (isListening() && ring.equals(ringId)) {
            state.onRecoveryComplete(nowNs, out);
        }
    }

    /**
     * Returns the next deadline that is due at {@code nowNs}, to be passed to {@link #onDeadline}; null if there is
     * none.
     */
    public MembershipDeadline pollDeadline(final long nowNs) {
        return isListening() ? deadlines.pollExpired(nowNs) : null;
    }

    /** Handles a deadline that was polled at {@code nowNs}. */
    public void onDeadline(final MembershipDeadline deadline, final long nowNs, final Effects<MembershipEffect> out) {
        state.onDeadline(deadline, nowNs, out);
    }

    /** Announces to the other nodes that this node leaves. All later inputs are dropped. */
    public void leave(final Effects<MembershipEffect> out) {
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
                capabilities(),
                nodelists.edition())));
    }

    /** Time in ns at which to call {@link #pollDeadline} next; {@code Deadlines.NONE} if no timer is armed. */
    public long nextDeadlineNs() {
        return deadlines.nextNs();
    }

    /** The current state; null before the start. */
    public StateName stateName() {
        return state == null ? null : state.name();
    }

    /** The current ring id; in COMMIT and RECOVERY, the id of the ring being formed. */
    public RingId ringId() {
        return ringId;
    }

    /** The last installed ring; before the first one, the id with which this node started. */
    public RingId installedRingId() {
        return installedRingId;
    }

    /** Members of the last installed ring; empty before the first one. */
    public NodeSet installedMembers() {
        return installedMembers;
    }

    /** Connection status of each other node, in ascending order. */
    public List<PeerStatus> peers() {
        return connectivity.status();
    }

    /** Capabilities of the members of the last installed ring. */
    public SharedCapabilities sharedCapabilities() {
        return understanding.shared();
    }

    /** Faulty links that prevent rings from merging, in ascending order. */
    public List<LinkFault> linkFaults() {
        return connectivity.faults();
    }

    // Called by the states.

    NodeId self() {
        return settings.self();
    }

    MembershipSettings settings() {
        return settings;
    }

    Callers callers() {
        return callers;
    }

    Capabilities capabilities() {
        return settings.capabilities();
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

    boolean areHeard(final NodeSet nodes) {
        return connectivity.areHeard(nodes);
    }

    /** Passes a JOIN that has just been merged to the round that it has started. */
    void onJoinAgain(final Join join, final long nowNs, final Effects<MembershipEffect> out) {
        state.onJoin(join, nowNs, out);
    }

    void merge(final Join join) {
        sets = sets.merge(join, self(), installedMembers);
    }

    void mergeUnlessExcluded(final Join join) {
        if (!sets.coverThoseOf(join) && !sets.failedList().contains(join.sender())) {
            merge(join);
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
                self(), sets.procList(), sets.failedList(), ringId.seq(), false, capabilities(), nodelists.edition());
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
        }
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
        final List<Join> putOff = isBegin ? connectivity.putOffSince(nowNs - settings.joinPauseMaxNs()) : List.of();
        if (isBegin) {
            connectivity.gatherBegins(nowNs);
            putOff.forEach(this::mergeUnlessExcluded);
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
                token.capabilities());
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
        understanding.installed(plan, out);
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

    private boolean isListening() {
        return state != null && !hasLeft;
    }

    /**
     * Differs from Corosync: a frame from a member on a ring older than the current one is late, not foreign. If that
     * member had really fallen back, the token would be lost.
     */
    private boolean isForeign(final NodeId from, final RingId foreign) {
        return settings.configured().contains(from)
                && !foreign.equals(ringId)
                && !(installedMembers.contains(from) && !foreign.isYoungerThan(ringId.seq()));
    }

    /**
     * Differs from Corosync: nodes outside the nodelist are not merged into the sets, because each of them would cost a
     * consensus timeout.
     */
    private Join onlyConfigured(final Join join) {
        return new Join(
                join.sender(),
                join.procList().and(settings.configured()),
                join.failedList().and(settings.configured()),
                join.ringSeq(),
                join.isLeave(),
                join.capabilities(),
                join.nodelist());
    }

    private MembershipEffect entered(final StateName entered, final GatherReason reason) {
        return new MembershipEffect.StateEntered(entered, reason, ringId, NodeSet.EMPTY, NodeSet.EMPTY, NodeSet.EMPTY);
    }
}
