/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.membership.core.RecoveryPlan;
import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.Reservation;

/** The holder's part in sequencing on one ring: reserves the token, vetoes reservations, and forwards. */
final class Sequencing {

    /** A node that is far from a majority lets the token pass so often before it reserves it. */
    private static final int VISITS_FOR_NEAR_NODES = 2;

    private final TokenHolder holder;
    private final Forwarder forwarder;
    private final ReservationPolicy policy;
    private final RestWatch rests = new RestWatch();
    private final boolean staysWhenIdle;
    private final NodeSet members;
    private Distances distances = Distances.NEAR;

    /** For how many visits in a row the token has been free, and without a veto. */
    private int freeVisits;

    /** Whether this node has vetoed a far sequencer, and no other has followed that one. */
    private boolean isSuccessor;

    Sequencing(final TokenHolder holder, final RecoveryPlan plan) {
        this.holder = holder;
        forwarder = holder.forwarder;
        members = plan.members();
        policy = holder.reservations;
        policy.onRing();
        staysWhenIdle = plan.level().keepsIdleSequencers();
    }

    /** How long the token rests at a sequencer. The timeouts of a ring allow for a token that is held. */
    long restNs() {
        return rests.mayBeHeld() ? idleRestNs() : busyRestNs();
    }

    private long busyRestNs() {
        return Math.min(Sequencer.REST_NS, holder.holdNs());
    }

    private long idleRestNs() {
        return staysWhenIdle ? holder.holdNs() : busyRestNs();
    }

    void onDistances(final Distances measured) {
        distances = measured;
    }

    boolean isForwarding() {
        return forwarder.state() == Forwarder.State.FORWARDING;
    }

    void onSubmit(final OutgoingMessage message, final long nowNs) {
        policy.onSubmit(message.dispatch(), nowNs);
    }

    /** Called before the visit. */
    void onToken(final TokenArrival arrival, final long nowNs) {
        final OrfToken token = arrival.token();
        if (forwarder.isSequencer()) {
            // This node holds the token if the ring becomes idle.
            holder.ring.noteOriginated(token.seq());
        }
        if (token.isReserved() || forwarder.state() != Forwarder.State.OFF) {
            holder.ring.idleWatch.reset(nowNs);
        }
        policy.onToken(token.seq(), nowNs);
        rests.onToken(token.seq());
        if (token.isReserved()) {
            isSuccessor =
                    distances.far().contains(new NodeId(token.reservation().sequencer()));
        } else {
            rests.reset();
        }
        freeVisits = token.isReserved() || token.vetoHops() > 1 ? 0 : Math.min(freeVisits, VISITS_FOR_NEAR_NODES) + 1;
        forwarder.onToken(token, arrival.trackerAru(), arrival.released(), nowNs);
        if (token.retransmitRequestCount() > 0 || token.congestion().isPresent() || forwarder.isOverdue(nowNs)) {
            policy.onLoss(nowNs);
        }
    }

    void onProgress(final ForwardProgress progress, final long nowNs) {
        forwarder.onProgress(progress);
        if (progress.news() == ForwardProgress.News.CONFIRMED_LATE) {
            policy.onLoss(nowNs);
        } else if (progress.news() == ForwardProgress.News.CONFIRMED
                && !holder.deadlines.isArmed(HolderDeadline.CONFIRMATION)) {
            holder.deadlines.set(HolderDeadline.CONFIRMATION, nowNs + Forwarder.CONFIRMATION_DELAY_NS);
        }
    }

    void onConfirmationDue(final Effects<HolderEffect> out) {
        out.add(new HolderEffect.SendConfirmation(members.minus(holder.settings.self()), forwarder.confirmation()));
    }

    /** Forwards what can be forwarded now. */
    void forward(final long nowNs, final Effects<HolderEffect> out) {
        if (forwarder.forward(holder.sendQueue, out)) {
            if (rests.mayBeHeld() && !holder.deadlines.isArmed(HolderDeadline.FORWARD)) {
                // A rotation is longer than the way to the sequencer and back.
                holder.deadlines.set(
                        HolderDeadline.FORWARD, nowNs + busyRestNs() + holder.ring.retransmission.rotationNs());
            }
            holder.deadlines.cancel(HolderDeadline.CONFIRMATION);
            holder.returnCredit(out);
        }
    }

    /** Returns whether the token is needed, because it is still held although a forward should have ended that. */
    boolean onForwardDue(final long nowNs) {
        final boolean isLost = rests.mayBeHeld() && forwarder.isAwaitingNumbers();
        if (isLost) {
            policy.onLoss(nowNs);
        }
        return isLost;
    }

    /** Whether this node has something to do for which it needs a free token. */
    boolean needsToken() {
        return !holder.ring.isSynchronised
                || holder.isThrottling
                || holder.sendQueue.hasOrdinary()
                || holder.sendQueue.waitingBytes() > ReservationPolicy.BULK_BYTES
                || forwarder.needsToken();
    }

    /** The veto with which the token leaves, if {@code remainingHops} are left of other vetoes. */
    int vetoHops(final int remainingHops, final long nowNs) {
        if (members.size() == 1) {
            return 0;
        }
        if (needsToken()) {
            policy.onTokenNeeded(nowNs);
        }
        return resigns(nowNs) || (isSuccessor && isForwarding()) || policy.isVetoing(nowNs)
                ? members.size()
                : Math.max(0, remainingHops);
    }

    /** A steady writer saves a hop as the sequencer. But if it is far away, all near nodes would lose more. */
    private boolean resigns(final long nowNs) {
        return forwarder.isSequencer()
                && !policy.isWriting(nowNs)
                && (!staysWhenIdle || (policy.isRingBusy() && distances.far().isEmpty()));
    }

    /** Whether this node reserves a free token without a veto, of which it has all frames. */
    boolean reserves(final TokenArrival arrival, final boolean hasSent, final long nowNs) {
        final boolean wants = (hasSent && policy.isWriting(nowNs))
                || (staysWhenIdle && (isSuccessor || policy.awaitsRareCall(nowNs)));
        final boolean givesWay = distances.isRemote() && freeVisits <= VISITS_FOR_NEAR_NODES;
        final int keptFrames = arrival.token().seq() - arrival.released();
        final int rotationFrames = holder.settings.flow().windowSizeMessages();
        return members.size() > 1
                && wants
                && !givesWay
                && forwarder.state() == Forwarder.State.OFF
                && keptFrames + 4 * rotationFrames <= SortQueue.CAPACITY - SequencerWindow.KEPT_FRAMES;
    }

    Reservation reservationOf(final OrfToken token) {
        final int packetBytes =
                holder.settings.flow().maxPayloadBytes() - Bundle.HEADER_BYTES - Bundle.PART_HEADER_BYTES;
        return new Reservation(holder.settings.self().value(), token.tokenSeq(), packetBytes);
    }

    /** This node has passed the token on with its reservation. */
    void onReserved(final OrfToken token, final int releasedSeq, final long nowNs, final Effects<HolderEffect> out) {
        isSuccessor = false;
        policy.onReserved(token.seq(), nowNs);
        forwarder.onToken(token, token.seq(), releasedSeq, nowNs);
        out.add(new HolderEffect.StartSequencer(new Sequencer.Grant(token, members, busyRestNs(), idleRestNs())));
    }
}
