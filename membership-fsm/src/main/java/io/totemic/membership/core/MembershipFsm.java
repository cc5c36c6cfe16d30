/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import io.totemic.membership.health.core.Exclusions;
import io.totemic.membership.health.core.RingOutline;
import io.totemic.protocol.ClusterId;
import io.totemic.protocol.Effects;
import io.totemic.protocol.GatherReason;
import io.totemic.protocol.LinkFault;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PeerStatus;
import io.totemic.protocol.PrimaryRule;
import io.totemic.protocol.RingId;
import io.totemic.protocol.RingLevels;
import io.totemic.protocol.StateName;
import io.totemic.protocol.message.CommitToken;
import io.totemic.protocol.message.Join;
import io.totemic.protocol.message.MergeDetect;
import io.totemic.protocol.message.Nodelist;
import io.totemic.protocol.message.OlderJoin;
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
 *                    its members, GATHER 9;
 *                    agreed majority: exclude
 *                    all others, GATHER 9
 * </pre>
 *
 * <p>A JOIN, foreign message or merge detect from a quarantined node ({@link Connectivity}) is dropped in OPERATIONAL,
 * and in GATHER unless the node is a candidate. In OPERATIONAL, a frame from any other node outside the ring has no
 * effect until all members hear that node, for at most 1.6 s with the default {@code merge}; members that hear it
 * report this to the others. Its JOIN is processed when GATHER is entered, which may lead to COMMIT at once. In GATHER,
 * a commit token is deferred until all its members have been heard.
 *
 * <p>With {@code totemic.silence}, a ring with a majority drops the JOIN of an outsider that excludes one of its
 * members, and the JOIN of a member that ends the ring also counts in GATHER. Nodes that the health check finds unfit
 * count as quarantined, and are excluded at once if another node names them as candidates.
 *
 * <p>The JOIN of a node that is too old counts as the end of that node, and is answered if it names this one.
 *
 * <p>This class filters the inputs; the states and {@link RingFormation} act on them. Not thread-safe; called only by
 * the membership actor. Source: paper section 5.
 */
public final class MembershipFsm {

    private final RingFormation formation;

    /**
     * Creates the protocol of a node that has not started.
     *
     * @param random returns a random number from 0 (inclusive) to its argument (exclusive)
     */
    public MembershipFsm(final MembershipSettings settings, final LongUnaryOperator random) {
        formation = new RingFormation(settings, random);
    }

    /**
     * Starts the protocol by entering GATHER. Does nothing if this node has already left.
     *
     * @param storedRingSeq the sequence loaded from disk, or an initial one. It is incremented, so that a node that
     *     restarts cannot take part in a former ring
     */
    public void start(final long storedRingSeq, final long nowNs, final Effects<MembershipEffect> out) {
        formation.start(storedRingSeq, nowNs, out);
    }

    /** The configuration was reloaded. */
    public void onSettings(final MembershipSettings changed) {
        formation.onSettings(changed);
    }

    /** This node leaves. All later inputs are dropped. */
    public void leave(final Effects<MembershipEffect> out) {
        formation.leave(out);
    }

    /** This node has the edition of the nodelist with this number, or a later one. */
    public void onEdition(
            final ClusterId cluster, final long number, final long nowNs, final Effects<MembershipEffect> out) {
        if (formation.nodelists.onEdition(cluster, number)
                && formation.isListening()
                && formation.state() instanceof Gather) {
            formation.sendJoinNow(nowNs, out);
        }
    }

    /** Another node has sent its nodelist. */
    public void onNodelist(final Nodelist message, final long nowNs, final Effects<MembershipEffect> out) {
        if (formation.isListening() && formation.settings().configured().contains(message.sender())) {
            formation.nodelists.onNodelist(message, nowNs, out);
        }
    }

    /** A JOIN or LEAVE arrived, possibly from this node itself. */
    public void onJoin(final Join join, final long nowNs, final Effects<MembershipEffect> out) {
        if (!formation.isListening()
                || !formation.settings().configured().contains(join.sender())
                || formation.nodelists.isOfOtherEdition(join, nowNs, out)) {
            return;
        }
        formation.onJoin(onlyConfigured(join), nowNs, out);
    }

    /**
     * A node that is too old has called. Until {@link #onRefusalEnded}, it is excluded whenever another node names it,
     * and the caller passes on no other frames of it.
     */
    public void onOlderJoin(final OlderJoin join, final long nowNs, final Effects<MembershipEffect> out) {
        if (formation.settings().configured().contains(join.sender())) {
            formation.levels.refuse(join);
            if (formation.isListening()) {
                formation.turnAway(join, nowNs, out);
            }
        }
    }

    /** A node that was too old has restarted. */
    public void onRefusalEnded(final NodeId node) {
        formation.levels.endRefusal(node);
    }

    /** A data frame arrived that belongs neither to the current ring nor to the previous one. */
    public void onForeignMessage(
            final NodeId from, final RingId foreign, final long nowNs, final Effects<MembershipEffect> out) {
        // The last frames of a node that has left can arrive after the next ring was formed. If the node has returned,
        // its JOINs and merge detects show it.
        final boolean isLate = formation.hasDeparted(from)
                && !foreign.isYoungerThan(formation.ringId().seq());
        if (formation.isListening() && isForeign(from, foreign) && !isLate) {
            formation.connectivity.shown(from, nowNs);
            formation.state().onForeignMessage(from, nowNs, out);
        }
    }

    /** A merge detect arrived. */
    public void onMergeDetect(final MergeDetect message, final long nowNs, final Effects<MembershipEffect> out) {
        if (!formation.isListening()) {
            return;
        }
        formation.connectivity.received(message, nowNs);
        if (isForeign(message.sender(), message.ringId())) {
            formation.nodelists.onOtherRing(message.sender(), nowNs, out);
            formation.state().onMergeDetect(message.sender(), nowNs, out);
        } else if (formation.installedMembers().contains(message.sender())) {
            formation.state().onHearingOfMember(nowNs, out);
        }
        formation.callers().announceHearingSoon(nowNs);
    }

    /** The commit token arrived from the previous member or from this node itself. */
    public void onCommitToken(final CommitToken token, final long nowNs, final Effects<MembershipEffect> out) {
        if (formation.isListening() && token.members().contains(formation.self())) {
            formation.state().onCommitToken(token, nowNs, out);
        }
    }

    /** The token holder has received no token of ring {@code lost} within the token timeout. */
    public void onTokenLost(final RingId lost, final long nowNs, final Effects<MembershipEffect> out) {
        if (formation.isListening() && lost.equals(formation.ringId())) {
            formation.state().onTokenLost(nowNs, out);
        }
    }

    /**
     * The token holder has found that the aru of {@code ring} does not advance because this node fails to receive
     * messages.
     */
    public void onFailedToReceive(final RingId ring, final long nowNs, final Effects<MembershipEffect> out) {
        if (formation.isListening() && ring.equals(formation.ringId())) {
            formation.state().onFailedToReceive(nowNs, out);
        }
    }

    /**
     * The host of {@code node} reports that its process has ended, so there is no need to wait for a timeout. If the
     * report is wrong, the node is excluded nevertheless and returns with its next JOIN, like a node that was
     * temporarily unreachable.
     */
    public void onEnded(final NodeId node, final long nowNs, final Effects<MembershipEffect> out) {
        if (formation.isListening() && !node.equals(formation.self())) {
            formation.state().onEnded(node, nowNs, out);
        }
    }

    /** Pulses show that the ring is better off without these nodes, so there is no need to wait for a timeout. */
    public void onSilent(final NodeSet nodes, final long nowNs, final Effects<MembershipEffect> out) {
        final NodeSet silent = formation.sets().candidates().and(nodes).minus(formation.self());
        if (formation.isListening() && !silent.isEmpty()) {
            formation.exclude(silent);
            formation.enterGather(GatherReason.NODE_SILENT, nowNs, out);
        }
    }

    /**
     * This member and another one miss each other. That proves nothing once a member has been excluded, which may be
     * the other end. If the link is really broken, the next ring stands still, and the health check finds it.
     */
    public void onLinkBroken(final NodeSet end, final long nowNs, final Effects<MembershipEffect> out) {
        if (formation.sets().failedList().and(formation.installedMembers()).isEmpty()) {
            onSilent(end, nowNs, out);
        }
    }

    /** This node cannot continue on {@code ring} with the lease that it has. */
    public void onLeaseEnded(final RingId ring, final long nowNs, final Effects<MembershipEffect> out) {
        onRenewalAsked(ring, 0, nowNs, out);
    }

    /** Another ring than this one is needed. Unless {@code leastSeq} is 0, its sequence must be above that. */
    public void onRenewalAsked(
            final RingId ring, final long leastSeq, final long nowNs, final Effects<MembershipEffect> out) {
        if (formation.isListening() && ring.equals(formation.ringId()) && formation.state() instanceof Operational) {
            if (leastSeq != 0) {
                formation.skipTo(leastSeq, out);
            }
            formation.enterGather(GatherReason.LEASE_ENDED, nowNs, out);
        }
    }

    /** The decisions on who stays out, which this protocol follows. */
    public Exclusions exclusions() {
        return formation.exclusions;
    }

    /** Says whether the current ring is known to have no quorum. */
    public void onQuorum(final boolean isLacking, final long nowNs) {
        if (formation.isListening()) {
            formation.connectivity.onQuorum(isLacking);
            if (isLacking) {
                formation.callers().announceHearingSoon(nowNs);
            }
        }
    }

    /** Whether {@code totemic.silence} is in force. */
    public void onSilenceInForce(final boolean isInForce) {
        formation.onSilenceInForce(isInForce);
    }

    /** The ring stands still, and only these nodes answer well. Empty if the health check has no opinion. */
    public void onWitnesses(final NodeSet nodes) {
        formation.onWitnesses(nodes);
    }

    /** Whether the protocol has started, and this node has not left. */
    public boolean isListening() {
        return formation.isListening();
    }

    /**
     * What the health check needs to know.
     *
     * @param isWaitingForDisk whether something other than the ring sequence waits for the disk
     */
    public RingOutline outline(final PrimaryRule rule, final boolean isWaitingForDisk) {
        final NodeSet configured = formation.settings().configured();
        return new RingOutline(
                formation.installedMembers(),
                formation.sets().candidates(),
                formation.state() instanceof Gather gather ? gather.unready() : NodeSet.EMPTY,
                configured.minus(formation.self()),
                configured.size(),
                rule,
                isWaitingForDisk || formation.isWaitingForDisk());
    }

    /** The old ring is sealed; the report states what this node has received of it. */
    public void onSealReport(final SealReport report, final long nowNs, final Effects<MembershipEffect> out) {
        if (formation.isListening()) {
            formation.state().onSealReport(report, nowNs, out);
        }
    }

    /** Sequence {@code seq} is on disk. */
    public void onRingSeqPersisted(final long seq, final long nowNs, final Effects<MembershipEffect> out) {
        if (formation.isListening()) {
            formation.onRingSeqPersisted(seq, nowNs, out);
        }
    }

    /** The first ORF token of {@code ring} was accepted. No node needs the commit token of this node any longer. */
    public void onFirstToken(final RingId ring) {
        if (formation.isListening() && ring.equals(formation.ringId())) {
            formation.state().onFirstToken();
        }
    }

    /** All members of {@code ring} have received all available messages of their old rings. */
    public void onRecoveryComplete(final RingId ring, final long nowNs, final Effects<MembershipEffect> out) {
        if (formation.isListening() && ring.equals(formation.ringId())) {
            formation.state().onRecoveryComplete(nowNs, out);
        }
    }

    /**
     * Returns the next deadline that is due at {@code nowNs}, to be passed to {@link #onDeadline}; null if there is
     * none.
     */
    public MembershipDeadline pollDeadline(final long nowNs) {
        return formation.isListening() ? formation.deadlines.pollExpired(nowNs) : null;
    }

    /** Handles a deadline that was polled at {@code nowNs}. */
    public void onDeadline(final MembershipDeadline deadline, final long nowNs, final Effects<MembershipEffect> out) {
        formation.state().onDeadline(deadline, nowNs, out);
    }

    /** Time in ns at which to call {@link #pollDeadline} next; {@code Deadlines.NONE} if no timer is armed. */
    public long nextDeadlineNs() {
        return formation.deadlines.nextNs();
    }

    /** The current state; null before the start. */
    public StateName stateName() {
        return formation.stateName();
    }

    /** The current ring id; in COMMIT and RECOVERY, the id of the ring being formed. */
    public RingId ringId() {
        return formation.ringId();
    }

    /** The last installed ring; before the first one, the id with which this node started. */
    public RingId installedRingId() {
        return formation.installedRingId();
    }

    /** Members of the last installed ring; empty before the first one. */
    public NodeSet installedMembers() {
        return formation.installedMembers();
    }

    /** Connection status of each other node, in ascending order. */
    public List<PeerStatus> peers() {
        return formation.connectivity.status();
    }

    /** The levels of the last installed ring and its members, and the nodes that are refused. */
    public RingLevels levels() {
        return formation.levels.status();
    }

    /** Faulty links that prevent rings from merging, in ascending order. */
    public List<LinkFault> linkFaults() {
        return formation.connectivity.faults();
    }

    /**
     * Differs from Corosync: a frame from a member on a ring older than the current one is late, not foreign. If that
     * member had really fallen back, the token would be lost.
     */
    private boolean isForeign(final NodeId from, final RingId foreign) {
        return formation.settings().configured().contains(from)
                && !foreign.equals(formation.ringId())
                && !(formation.installedMembers().contains(from)
                        && !foreign.isYoungerThan(formation.ringId().seq()));
    }

    /**
     * Differs from Corosync: nodes outside the nodelist are not merged into the sets, because each of them would cost a
     * consensus timeout.
     */
    private Join onlyConfigured(final Join join) {
        return new Join(
                join.sender(),
                join.procList().and(formation.settings().configured()),
                join.failedList().and(formation.settings().configured()),
                join.ringSeq(),
                join.isLeave(),
                join.level(),
                join.nodelist(),
                join.release());
    }

    ProcessSets sets() {
        return formation.sets();
    }
}
