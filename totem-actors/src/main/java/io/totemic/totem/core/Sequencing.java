/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.membership.core.RecoveryPlan;
import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.Reservation;

/** The holder's part in sequencing on one ring: reserves the token, vetoes reservations, and forwards. */
final class Sequencing {

    private final TokenHolder holder;
    private final Forwarder forwarder;
    private final ReservationPolicy policy = new ReservationPolicy();
    private final NodeSet members;

    Sequencing(final TokenHolder holder, final RecoveryPlan plan) {
        this.holder = holder;
        forwarder = holder.forwarder;
        members = plan.members();
    }

    /** How long the token rests at a sequencer. The timeouts of a ring allow for a token that is held. */
    long restNs() {
        return Math.min(Sequencer.REST_NS, holder.holdNs());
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
    void forward(final Effects<HolderEffect> out) {
        if (forwarder.forward(holder.sendQueue, out)) {
            holder.deadlines.cancel(HolderDeadline.CONFIRMATION);
            holder.returnCredit(out);
        }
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
        final boolean resigns = forwarder.isSequencer() && !policy.isWriting(nowNs);
        return resigns || policy.isVetoing(nowNs) ? members.size() : Math.max(0, remainingHops);
    }

    /** Whether this node reserves a token without a veto, on which it has just sent, and of which it has all frames. */
    boolean reserves(final TokenArrival arrival, final long nowNs) {
        final int keptFrames = arrival.token().seq() - arrival.released();
        final int rotationFrames = holder.settings.flow().windowSizeMessages();
        return members.size() > 1
                && policy.isWriting(nowNs)
                && keptFrames + 4 * rotationFrames <= SortQueue.CAPACITY - SequencerWindow.KEPT_FRAMES;
    }

    Reservation reservationOf(final OrfToken token) {
        final int packetBytes =
                holder.settings.flow().maxPayloadBytes() - Bundle.HEADER_BYTES - Bundle.PART_HEADER_BYTES;
        return new Reservation(holder.settings.self().value(), token.tokenSeq(), packetBytes);
    }

    /** This node has passed the token on with its reservation. */
    void onReserved(final OrfToken token, final int releasedSeq, final long nowNs, final Effects<HolderEffect> out) {
        forwarder.onToken(token, token.seq(), releasedSeq, nowNs);
        out.add(new HolderEffect.StartSequencer(new Sequencer.Grant(token, members, restNs())));
    }
}
