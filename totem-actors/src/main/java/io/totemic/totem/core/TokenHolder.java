/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.membership.core.RecoveryPlan;
import io.totemic.protocol.Deadlines;
import io.totemic.protocol.Effects;
import io.totemic.protocol.Invariants;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.RingId;
import io.totemic.protocol.SequenceNumbers;
import io.totemic.protocol.message.Forward;
import io.totemic.protocol.message.MergeDetect;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.TokenHoldCancel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Numbers and sends the waiting messages when the token arrives, runs the token's timers, and passes the token on.
 *
 * <p>Not thread-safe; called only by the holder actor. Source: paper sections 4 and 5.3.
 */
public final class TokenHolder {

    /** The holder's state on one ring. */
    static final class Ring {
        final RingId ringId;
        final int size;
        final NodeId successor;
        final boolean isRepresentative;
        final FlowControl flowControl;
        final IdleWatch idleWatch;
        final AruWatch aruWatch;
        final LoneSenderWatch loneSenderWatch = new LoneSenderWatch();
        final HintWatch hintWatch = new HintWatch();
        final TokenRetransmission retransmission;
        final Sequencing sequencing;

        /** Encapsulated old frames that wait to be sent; null once the ring is installed. */
        Deque<OldFrame> recoveryFrames;

        RecoveryProgress recovery;
        boolean hasSeenToken;

        /** When the last token arrived; NEVER_NS before the first. */
        long tokenCameNs = NEVER_NS;

        /** The members are synchronised: application messages may be sent, and may be throttled. */
        boolean isSynchronised;

        /** The last frame of the ring is ours: if the ring becomes idle, its token is held here. */
        boolean isLastSender;

        /** Highest seq that this node has numbered. */
        int lastOriginatedSeq;

        /** This node has asked for the held token, which has not arrived yet. */
        boolean isTokenAskedFor;

        /** This node has reported that the seqs of the ring run out. */
        boolean isUsedUp;

        /** The token that completed recovery; it waits until this node has installed the ring. */
        OrfToken awaitingInstall;

        Ring(
                final RecoveryPlan plan,
                final List<OldFrame> encapsulated,
                final TotemSettings settings,
                final Sequencing sequencing,
                final long nowNs) {
            this.sequencing = sequencing;
            ringId = plan.ringId();
            size = plan.members().size();
            successor = plan.members().successorOf(settings.self());
            isRepresentative = plan.ringId().representative().equals(settings.self());
            flowControl = new FlowControl(
                    settings.flow().windowSizeMessages(), settings.flow().maxMessages());
            idleWatch = new IdleWatch(settings.loss().seqnoUnchangedConst(), size == 1, nowNs);
            isLastSender = isRepresentative;
            lastOriginatedSeq = settings.initialSeq();
            aruWatch = new AruWatch(settings, nowNs);
            retransmission = new TokenRetransmission(settings.timers().retransmitNs());
            recoveryFrames = new ArrayDeque<>(encapsulated);
            recovery = new RecoveryProgress();
        }

        void change(final TotemSettings settings) {
            flowControl.limit(
                    settings.flow().windowSizeMessages(), settings.flow().maxMessages());
            idleWatch.limit(settings.loss().seqnoUnchangedConst());
            aruWatch.change(settings);
            retransmission.limit(settings.timers().retransmitNs());
        }

        boolean isInstalled() {
            return recovery == null;
        }

        boolean isIdle(final long nowNs) {
            return idleWatch.isIdle(isLastSender, nowNs);
        }

        /** A token arrived whose highest seq is {@code seq}. */
        void noteSeq(final int seq) {
            isLastSender = isLastSender && seq == lastOriginatedSeq;
        }

        /** This node has numbered frames up to {@code seq}. */
        void noteOriginated(final int seq) {
            isLastSender = true;
            lastOriginatedSeq = seq;
        }
    }

    private static final long NEVER_NS = Long.MIN_VALUE;

    TotemSettings settings;
    final SendQueue sendQueue;
    final Forwarder forwarder;

    /** Outlives the rings, so that the first call on a new one finds a sequencer. */
    final ReservationPolicy reservations = new ReservationPolicy();

    final Deadlines<HolderDeadline> deadlines = new Deadlines<>(HolderDeadline.class);
    private final StallWatch stalls = new StallWatch();
    Ring ring;
    OrfToken savedToken;

    /** The visit after which the token was kept, with the token as it will be passed on; null if it is not kept. */
    TokenArrival parkedVisit;

    int originatedFrames;
    boolean isThrottling;
    private long lastTokenNs;
    private long acceptedTokens;
    private long ringTermNs = Long.MAX_VALUE;
    private long leaseSinceNs = NEVER_NS;

    /** A holder without a ring. */
    public TokenHolder(final TotemSettings settings) {
        this.settings = settings;
        sendQueue = new SendQueue(settings.flow().maxPayloadBytes());
        forwarder = new Forwarder(settings.self());
    }

    /**
     * The configuration was reloaded. Deadlines that are set remain: the next token brings those of the new settings.
     * The maximum payload must be the same as before.
     */
    public void onSettings(final TotemSettings next) {
        settings = next;
        if (ring != null) {
            ring.change(settings);
        }
    }

    /** A token arrived and has been through the tracker's half of the visit. */
    public void onToken(final TokenArrival arrival, final long nowNs, final Effects<HolderEffect> out) {
        if (ring == null || !arrival.token().ringId().equals(ring.ringId)) {
            return;
        }
        acceptedTokens++;
        ring.retransmission.onToken(nowNs);
        ring.isTokenAskedFor = false;
        leaseSinceNs = ring.tokenCameNs;
        ring.tokenCameNs = nowNs;
        lastTokenNs = nowNs;
        ring.sequencing.onToken(arrival, nowNs);
        new TokenVisit(this, arrival, nowNs, out).run();
        final long restNs = arrival.token().isReserved() ? ring.sequencing.restNs() : 0;
        final long nextDueNs = nowNs + (ring.isIdle(nowNs) ? holdNs() : restNs);
        stalls.onToken(arrival, settings.loss().repairVisits(), nextDueNs, nowNs);
        // Positions, and the tokens and revisions that are made of them, must not wrap.
        if (ring.isSynchronised
                && !ring.isUsedUp
                && settings.isUsedUp(arrival.token().seq())) {
            RareBranch.RING_USED_UP.reach();
            ring.isUsedUp = true;
            out.add(new HolderEffect.ReportUsedUp(ring.ringId));
        }
    }

    /** The tracker has seen forwards of this node numbered or confirmed. */
    public void onProgress(final ForwardProgress progress, final long nowNs, final Effects<HolderEffect> out) {
        if (ring != null) {
            ring.sequencing.onProgress(progress, nowNs);
            ring.sequencing.forward(nowNs, out);
        }
    }

    /** The tracker has measured the ways to the members of this ring. */
    public void onDistances(final Distances distances) {
        if (ring != null) {
            ring.sequencing.onDistances(distances);
        }
    }

    /** The node has entered GATHER. */
    public void onSuspend() {
        stop();
    }

    /** The node has entered COMMIT: from here on nothing is numbered on the old ring. */
    public void onSeal(final RingId attempt, final Effects<HolderEffect> out) {
        stop();
        final List<Forward> open = forwarder.onSeal();
        if (!open.isEmpty()) {
            out.add(new HolderEffect.PassOpenForwards(open));
        }
        out.add(new HolderEffect.PassSeal(attempt));
    }

    /** The node has entered RECOVERY. */
    public void onRecover(final RecoveryPlan plan, final List<OldFrame> encapsulated, final long nowNs) {
        stop();
        ring = new Ring(plan, encapsulated, settings, new Sequencing(this, plan), nowNs);
        stalls.onRing(plan.ringId(), nowNs);
        awaitToken(nowNs);
    }

    /** All members are in RECOVERY, and this node, their representative, creates the token. */
    public void onStartToken(final RingId ringId, final long nowNs, final Effects<HolderEffect> out) {
        if (ring == null || !ring.ringId.equals(ringId)) {
            return;
        }
        Invariants.check(!ring.hasSeenToken, "ring %s has its token already", ringId);
        final boolean isRetransmitting = ring.recovery.flagAfter(false, !ring.recoveryFrames.isEmpty());
        // aru starts before the first seq and with our address, so that no other node raises it in the first rotation.
        final OrfToken token = OrfToken.draft(settings.self(), ringId)
                .seq(settings.initialSeq())
                .tokenSeq(settings.initialSeq())
                .aru(
                        settings.initialSeq() + SequenceNumbers.BEFORE_FIRST,
                        settings.self().value())
                .retransmitting(isRetransmitting)
                .build();
        awaitToken(nowNs);
        passToken(token, nowNs, out);
    }

    /** The ring is installed: passes on the token that completed recovery. */
    public void onInstall(final RecoveryPlan plan, final long nowNs, final Effects<HolderEffect> out) {
        Invariants.check(
                ring != null && ring.ringId.equals(plan.ringId()) && ring.awaitingInstall != null,
                "cannot install ring %s: its recovery is not complete",
                plan.ringId());
        final OrfToken token = ring.awaitingInstall;
        ring.awaitingInstall = null;
        ring.recoveryFrames = null;
        ring.recovery = null;
        sendQueue.onInstall();
        awaitToken(nowNs);
        passToken(token, nowNs, out);
    }

    /** The members of {@code ringId} are synchronised: application messages may be sent. */
    public void onSynchronised(final RingId ringId, final long nowNs, final Effects<HolderEffect> out) {
        if (ring != null && ring.isInstalled() && ring.ringId.equals(ringId)) {
            ring.isSynchronised = true;
            stalls.onSynchronised();
            sendQueue.unblockApplication();
            wakeRing(nowNs, out);
        }
    }

    /**
     * Messages to be sent, in this order; at once if the token is held here. Bounded by the credit of their service.
     */
    public void onSubmit(final List<OutgoingMessage> messages, final long nowNs, final Effects<HolderEffect> out) {
        if (ring != null) {
            ring.loneSenderWatch.onSubmit(messages.size(), nowNs);
            ring.sequencing.onSubmit(messages.get(0), nowNs);
            if (sendQueue.isEmpty()) {
                ring.hintWatch.onSubmit(nowNs);
            }
        }
        messages.forEach(sendQueue::add);
        wakeRing(nowNs, out);
    }

    /**
     * Starts or stops throttling the ring, because this node cannot take more messages. While it throttles, it counts
     * the whole window as used, so that no other node sends new ones. The synchronisation of a ring is never throttled.
     */
    public void onThrottle(final boolean newIsThrottling, final long nowNs, final Effects<HolderEffect> out) {
        isThrottling = newIsThrottling;
        if (ring != null && ring.sequencing.isForwarding()) {
            forward(nowNs, out);
        } else if (!isThrottling && ring != null && ring.isInstalled()) {
            // The ring may have become idle while it was throttled, whatever waits at its members.
            fetchToken(nowNs, out);
        }
    }

    /** Another node has something to send while the token is held. */
    public void onTokenHoldCancel(final TokenHoldCancel message, final long nowNs, final Effects<HolderEffect> out) {
        if (ring != null && message.ringId().equals(ring.ringId)) {
            ring.idleWatch.reset(nowNs);
            wake(nowNs, out);
            if (forwarder.isSequencer()) {
                out.add(new HolderEffect.RecallToken());
            }
        }
    }

    /** Handles all deadlines that are due at {@code nowNs}. */
    public void onTime(final long nowNs, final Effects<HolderEffect> out) {
        for (HolderDeadline due = deadlines.pollExpired(nowNs);
                due != null && ring != null;
                due = deadlines.pollExpired(nowNs)) {
            switch (due) {
                case TOKEN_LOSS, HEARTBEAT -> {
                    final RingId lost = ring.ringId;
                    stop();
                    out.add(new HolderEffect.ReportTokenLost(lost));
                }
                case TOKEN_WARNING -> {
                    out.add(new HolderEffect.WarnTokenLate(nowNs - lastTokenNs));
                    deadlines.set(
                            HolderDeadline.TOKEN_WARNING,
                            nowNs + settings.timers().warningNs());
                }
                case TOKEN_HOLD -> releaseToken(nowNs, out);
                case CONFIRMATION -> ring.sequencing.onConfirmationDue(out);
                case FORWARD -> {
                    if (ring.sequencing.onForwardDue(nowNs)) {
                        recallToken(nowNs, out);
                    }
                }
                case TOKEN_RETRANSMIT -> {
                    if (savedToken != null) {
                        sendToken(savedToken, nowNs, out);
                    }
                    if (ring.isTokenAskedFor) {
                        askForToken(out);
                    }
                }
                case MERGE_DETECT -> {
                    if (ring.isInstalled() && ring.isRepresentative) {
                        out.add(new HolderEffect.SendMergeDetect(new MergeDetect(settings.self(), ring.ringId)));
                    }
                }
            }
        }
    }

    /** When to call {@link #onTime} next, in ns; {@code Deadlines.NONE} for never. */
    public long nextDeadlineNs() {
        return deadlines.nextNs();
    }

    /** Whether the token is kept here, so that the other members wait for the next deadline. */
    public boolean isKeepingToken() {
        return parkedVisit != null;
    }

    /**
     * When the last token but one arrived, in ns: all other members have had the token since, and so wait for the next
     * one. {@code Long.MIN_VALUE} if they may have gone on without this node.
     */
    public long leaseSinceNs() {
        return leaseSinceNs;
    }

    /** The ring whose tokens are accepted; null if there is none. */
    public RingId ringId() {
        return ring == null ? null : ring.ringId;
    }

    /** When the last token of that ring arrived, in ns; {@code Long.MIN_VALUE} if none has. */
    public long tokenCameNs() {
        return ring == null ? NEVER_NS : ring.tokenCameNs;
    }

    /** How long after {@link #leaseSinceNs} the others cannot have gone on without this node: the token timeout. */
    public long leaseTermNs() {
        return settings.timers().tokenNs();
    }

    /** Tokens now give a lease for this time, which follows from the shortest timeouts among the members. */
    public void onRingTerm(final long termNs) {
        ringTermNs = termNs;
    }

    long holdNs() {
        return settings.timers().holdWithinNs(ringTermNs);
    }

    /** Tells whether the ring makes progress. */
    public StallWatch stalls() {
        return stalls;
    }

    /** Tokens accepted so far. */
    public long acceptedTokens() {
        return acceptedTokens;
    }

    // Restarts the timeouts for the next token.

    void awaitToken(final long nowNs) {
        lastTokenNs = nowNs;
        deadlines.set(HolderDeadline.TOKEN_LOSS, nowNs + settings.timers().tokenNs());
        if (settings.timers().warningNs() > 0) {
            deadlines.set(
                    HolderDeadline.TOKEN_WARNING, nowNs + settings.timers().warningNs());
        }
    }

    /** Passes {@code token} on for the first time, and starts the heartbeat timer if one is configured. */
    void passToken(final OrfToken token, final long nowNs, final Effects<HolderEffect> out) {
        if (settings.timers().heartbeatNs() > 0) {
            deadlines.set(HolderDeadline.HEARTBEAT, nowNs + settings.timers().heartbeatNs());
        }
        sendToken(token, nowNs, out);
    }

    /** Sends {@code token} and keeps a copy, to be sent again until the next token is accepted. */
    private void sendToken(final OrfToken token, final long nowNs, final Effects<HolderEffect> out) {
        parkedVisit = null;
        savedToken = token;
        deadlines.cancel(HolderDeadline.TOKEN_HOLD);
        final boolean mayBeHeld = !ring.isLastSender && ring.isIdle(nowNs);
        long waitNs = ring.retransmission.onSent(nowNs, mayBeHeld);
        if (token.isReserved()) {
            ring.retransmission.onReserved();
            waitNs = Math.min(
                    waitNs + ring.sequencing.restNs(), settings.timers().retransmitNs());
        }
        deadlines.set(HolderDeadline.TOKEN_RETRANSMIT, nowNs + waitNs);
        out.add(new HolderEffect.SendToken(ring.successor, token));
    }

    void holdToken(final TokenArrival visit, final long untilNs) {
        parkedVisit = visit;
        savedToken = visit.token();
        deadlines.cancel(HolderDeadline.HEARTBEAT);
        deadlines.cancel(HolderDeadline.TOKEN_RETRANSMIT);
        deadlines.set(HolderDeadline.TOKEN_HOLD, untilNs);
    }

    /**
     * The token ends here. One that was held does not count the frames of the last visit, so whoever used it would give
     * their seqs to other frames.
     */
    void dropToken() {
        parkedVisit = null;
        savedToken = null;
    }

    /**
     * Keeps the token that completed recovery until this node has installed the ring; its own timeouts stop meanwhile.
     */
    void keepForInstall(final OrfToken token) {
        ring.awaitingInstall = token;
        deadlines.cancel(HolderDeadline.TOKEN_LOSS);
        deadlines.cancel(HolderDeadline.HEARTBEAT);
        deadlines.cancel(HolderDeadline.TOKEN_WARNING);
    }

    private void releaseToken(final long nowNs, final Effects<HolderEffect> out) {
        if (parkedVisit != null) {
            passToken(savedToken, nowNs, out);
        }
    }

    /** There is something to send: sends it on the held token, or asks the node that holds the token to release it. */
    private void wakeRing(final long nowNs, final Effects<HolderEffect> out) {
        if (ring == null || !ring.isInstalled() || sendQueue.isEmpty()) {
            return;
        }
        if (ring.sequencing.isForwarding()) {
            forward(nowNs, out);
        } else if (parkedVisit != null) {
            ring.idleWatch.reset(nowNs);
            stalls.onTokenWanted(nowNs);
            new TokenVisit(this, parkedVisit, nowNs, out).resume();
        } else {
            fetchToken(nowNs, out);
        }
    }

    /** The token is reserved: forwards what the sequencer can number, and asks for the token if the rest needs it. */
    private void forward(final long nowNs, final Effects<HolderEffect> out) {
        ring.sequencing.forward(nowNs, out);
        if (ring.sequencing.needsToken()) {
            recallToken(nowNs, out);
        }
    }

    private void recallToken(final long nowNs, final Effects<HolderEffect> out) {
        if (ring.isTokenAskedFor) {
            return;
        }
        ring.isTokenAskedFor = true;
        wake(nowNs, out);
        if (forwarder.isSequencer()) {
            out.add(new HolderEffect.RecallToken());
        } else {
            askForToken(out);
        }
    }

    void returnCredit(final Effects<HolderEffect> out) {
        final long packed = sendQueue.takeReturnableBytes();
        if (packed > 0) {
            out.add(new HolderEffect.ReturnCredit(packed));
        }
    }

    /** Makes the token of an idle ring circulate again, wherever it is held. */
    private void fetchToken(final long nowNs, final Effects<HolderEffect> out) {
        if (!ring.isIdle(nowNs)) {
            return;
        }
        ring.idleWatch.reset(nowNs);
        wake(nowNs, out);
        if (!ring.isLastSender) {
            ring.isTokenAskedFor = true;
            askForToken(out);
        }
    }

    private void askForToken(final Effects<HolderEffect> out) {
        out.add(new HolderEffect.SendTokenHoldCancel(new TokenHoldCancel(settings.self(), ring.ringId)));
    }

    /**
     * Releases the token if it is here. Otherwise it may have been lost while all nodes believed it was held, so it is
     * sent again soon.
     */
    private void wake(final long nowNs, final Effects<HolderEffect> out) {
        stalls.onTokenWanted(nowNs);
        releaseToken(nowNs, out);
        if (deadlines.isArmed(HolderDeadline.TOKEN_RETRANSMIT)) {
            deadlines.set(HolderDeadline.TOKEN_RETRANSMIT, nowNs + ring.retransmission.onWoken());
        }
    }

    private void stop() {
        ring = null;
        stalls.onStop();
        savedToken = null;
        parkedVisit = null;
        leaseSinceNs = NEVER_NS;
        deadlines.cancelAll();
    }
}
