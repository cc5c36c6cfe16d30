/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.SequenceNumbers;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.RegularMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * The holder's half of a token visit; {@link TokenArrival} lists the steps of both halves.
 *
 * <p>The frames of the visit are sent before the token, except for the last ones on an accelerated ring. All are sent
 * before any message is delivered here.
 *
 * <p>Source: paper section 4; the accelerated ring is that of Babay and Amir, ICDCS 2016.
 */
final class TokenVisit {

    private final TokenHolder holder;
    private final TokenHolder.Ring ring;
    private final TotemSettings settings;
    private final TokenArrival arrival;
    private final OrfToken token;
    private final long nowNs;
    private final Effects<HolderEffect> out;

    TokenVisit(
            final TokenHolder holder, final TokenArrival arrival, final long nowNs, final Effects<HolderEffect> out) {
        this.holder = holder;
        this.arrival = arrival;
        this.nowNs = nowNs;
        this.out = out;
        ring = holder.ring;
        settings = holder.settings;
        token = arrival.token();
    }

    /** The token has arrived. */
    void run() {
        noteArrival();
        final boolean isToBeHeld = isToBeHeld();
        final boolean isAlone = ring.isLastSender && isUndisturbed();
        final boolean isHinted =
                !SequenceNumbers.isBefore(token.aru(), ring.lastOriginatedSeq) && ring.hintWatch.onAllReceived(nowNs);
        final int vetoHops = ring.sequencing.vetoHops(token.vetoHops() - 1, nowNs);
        final int backlog = backlogFrames();
        final List<RegularMessage> originated =
                originate(allowedFrames(backlog) - arrival.retransmitted(), backlog, arrival.retransmitted());
        final OrfToken.Draft draft = token.edit().tokenSeq(token.tokenSeq() + 1);
        ring.flowControl.account(
                draft,
                token,
                originated.size() + arrival.retransmitted(),
                backlog,
                holder.isThrottling && ring.isSynchronised);
        final long keptNs;
        if (token.isReserved()) {
            keptNs = 0;
        } else if (isToBeHeld && originated.isEmpty()) {
            keptNs = holder.holdNs();
        } else if (isHinted && isUndisturbed() && holder.sendQueue.isEmpty()) {
            // Other senders wait meanwhile, so the wait must not cost more than the rotation that it saves.
            keptNs = Math.min(LoneSenderWatch.LONGEST_NS, isAlone ? Long.MAX_VALUE : ring.retransmission.rotationNs());
        } else {
            keptNs = keptForNextNs(isAlone, originated);
        }
        send(draft, originated, vetoHops, keptNs);
    }

    /** A ring with more members than its window has frames would otherwise need several rotations to synchronise. */
    private int allowedFrames(final int backlog) {
        final int allowed = ring.flowControl.allowed(token, backlog);
        final boolean mayExceedWindow = ring.isInstalled()
                && !ring.isSynchronised
                && ring.size > settings.flow().windowSizeMessages()
                && ring.flowControl.canCountOneMore(token);
        return mayExceedWindow ? Math.max(1, allowed) : allowed;
    }

    /** The token was kept at the end of this visit, and now there is something to send. */
    void resume() {
        final int vetoHops = ring.sequencing.vetoHops(token.vetoHops(), nowNs);
        final int backlog = backlogFrames();
        final List<RegularMessage> originated =
                originate(ring.flowControl.allowedMore(token, backlog), backlog, ring.flowControl.sentInVisit());
        final OrfToken.Draft draft = token.edit();
        ring.flowControl.accountMore(draft, token, originated.size(), backlog);
        send(draft, originated, vetoHops, keptForNextNs(isUndisturbed(), originated));
    }

    /** Sends the frames, and then the token, unless it is kept for {@code keptNs}. */
    private void send(
            final OrfToken.Draft draft, final List<RegularMessage> originated, final int vetoHops, final long keptNs) {
        final int seq = token.seq() + originated.size();
        final boolean areCalls = holder.sendQueue.takeHint() && ring.isInstalled();
        if (!originated.isEmpty()) {
            ring.hintWatch.onSent(areCalls);
            ring.noteOriginated(seq);
        }
        // Our new frames do not cross the network: we have everything up to them if we had everything before them.
        final int myAru = arrival.trackerAru() == token.seq() ? seq : arrival.trackerAru();
        draft.sender(settings.self()).seq(seq).vetoHops(vetoHops);
        final boolean reserves = vetoHops == 0
                && !token.isReserved()
                && isUndisturbed()
                && ring.sequencing.reserves(arrival, !originated.isEmpty(), nowNs);
        if (reserves) {
            draft.reservation(ring.sequencing.reservationOf(draft.build()));
        }
        AruWatch.write(draft, token, settings.self().value(), myAru, seq);
        if (ring.recovery != null) {
            draft.retransmitting(ring.recovery.flagAfter(token.isRetransmitting(), !ring.recoveryFrames.isEmpty()));
        }
        final OrfToken next = draft.build();

        final boolean hasFailedToReceive =
                ring.aruWatch.hasFailedToReceive(token.aru(), next.aru(), next.aruAddress(), nowNs);
        final int ahead = hasFailedToReceive || areCalls ? originated.size() : framesBeforeToken(originated);
        multicast(originated, 0, ahead);
        if (hasFailedToReceive) {
            holder.dropToken();
        } else if (keptNs > 0 && !reserves) {
            holder.holdToken(kept(next, myAru), nowNs + keptNs);
        } else {
            pass(next);
        }
        multicast(originated, ahead, originated.size());
        noteOriginated(originated);
        if (reserves) {
            ring.sequencing.onReserved(next, arrival.released(), nowNs, out);
        }
        ring.sequencing.forward(nowNs, out);
        if (hasFailedToReceive) {
            // After numbering: the messages have left the send queue, and are delivered with the last ones of this
            // ring.
            out.add(new HolderEffect.ReportFailedToReceive(ring.ringId));
        }
    }

    /** Whether no frame is requested, none is missing here, and this node does not throttle the ring. */
    private boolean isUndisturbed() {
        return ring.isInstalled()
                && ring.isSynchronised
                && !holder.isThrottling
                && arrival.trackerAru() == token.seq()
                && arrival.retransmitted() == 0
                && token.retransmitRequestCount() == 0;
    }

    /**
     * How long to keep the token for a message that is expected soon after the one being sent, in ns; 0 if none is
     * expected.
     */
    private long keptForNextNs(final boolean isAlone, final List<RegularMessage> originated) {
        final boolean isAllSent = holder.sendQueue.isEmpty();
        final long expectedNs = isAlone
                        && isAllSent
                        && originated.size() == 1
                        && !originated.get(0).isSafe()
                ? ring.loneSenderWatch.nextWaitNs(nowNs)
                : 0;
        if (isAllSent && !originated.isEmpty()) {
            ring.loneSenderWatch.onSent(nowNs);
        }
        return expectedNs;
    }

    /**
     * Frames to send before the token. The rest follows it, so that the next member can start while this one still
     * sends. A single safe frame goes first: behind the token it would be acknowledged a rotation later.
     */
    private int framesBeforeToken(final List<RegularMessage> originated) {
        final int frames = originated.size();
        if (frames == 1 && originated.get(0).isSafe()) {
            return frames;
        }
        return ring.isInstalled() ? Math.max(0, frames - settings.flow().acceleratedWindow()) : frames;
    }

    private void multicast(final List<RegularMessage> frames, final int from, final int to) {
        if (from < to) {
            out.add(new HolderEffect.Multicast(to - from == frames.size() ? frames : frames.subList(from, to)));
        }
    }

    private void noteOriginated(final List<RegularMessage> originated) {
        if (!originated.isEmpty()) {
            out.add(new HolderEffect.Originated(ring.ringId, originated));
            holder.returnCredit(out);
        }
    }

    private void noteArrival() {
        holder.awaitToken(nowNs);
        holder.deadlines.cancel(HolderDeadline.TOKEN_RETRANSMIT);
        if (!ring.hasSeenToken) {
            ring.hasSeenToken = true;
            out.add(new HolderEffect.ReportFirstToken(ring.ringId));
        }
        if (arrival.requestsOnArrival().length > 0) {
            out.add(new HolderEffect.LogRetransmitList(arrival.requestsOnArrival()));
        }
        ring.noteSeq(token.seq());
        ring.loneSenderWatch.onToken(nowNs);
        ring.idleWatch.onRepairs(token.congestion(), nowNs);
        if (ring.idleWatch.onToken(token.seq(), token.aru(), ring.isLastSender, nowNs)) {
            if (!holder.deadlines.isArmed(HolderDeadline.MERGE_DETECT)) {
                holder.deadlines.set(
                        HolderDeadline.MERGE_DETECT, nowNs + settings.timers().mergeNs());
            }
        } else {
            holder.deadlines.cancel(HolderDeadline.MERGE_DETECT);
        }
    }

    private boolean isToBeHeld() {
        if (!ring.isLastSender || !ring.isInstalled() || !ring.isIdle(nowNs)) {
            return false;
        }
        final boolean isRepairing = arrival.requestsOnArrival().length > 0
                || token.retransmitRequestCount() > 0
                || arrival.retransmitted() > 0;
        return !(settings.loss().isHoldCancelledOnRetransmit() && isRepairing);
    }

    private int backlogFrames() {
        if (token.isReserved()) {
            return 0;
        }
        return ring.recovery == null ? holder.forwarder.backlogFrames(holder.sendQueue) : ring.recoveryFrames.size();
    }

    private boolean hasAnyCapacity() {
        // A frame is numbered only if the member that has freed the fewest frames has space for it.
        final int queued = token.seq() - arrival.released();
        return queued + settings.flow().maxMessages() + settings.flow().windowSizeMessages()
                <= settings.flow().queueLimitFrames();
    }

    /**
     * Numbers at most {@code allowed} of the {@code backlog} frames; {@code sentFrames} have already been sent in this
     * visit.
     */
    @SuppressWarnings("MixedMutabilityReturnType") // callers only read it
    private List<RegularMessage> originate(final int allowed, final int backlog, final int sentFrames) {
        if (backlog == 0 || allowed <= 0 || ring.awaitingInstall != null || !hasAnyCapacity()) {
            return List.of();
        }
        final List<RegularMessage> frames = new ArrayList<>(Math.min(allowed, backlog));
        final VisitBytes bytes = new VisitBytes(settings, sentFrames);
        // Old frames cannot be shortened, so under congestion fewer of them are sent.
        long leftBytes = (long) allowed * token.congestion().payloadBytes();
        RareBranch.RECOVERY_UNDER_CONGESTION.reachIf(
                ring.recovery != null && token.congestion().isPresent());
        int seq = token.seq();
        while (frames.size() < allowed && leftBytes > 0 && bytes.hasCapacity()) {
            final RegularMessage frame =
                    ring.recovery == null ? nextFrame(seq + 1) : nextOldFrame(seq + 1, ring.recoveryFrames.pollFirst());
            if (frame == null) {
                break;
            }
            seq++;
            frames.add(frame);
            bytes.add(frame);
            leftBytes -= frame.payload().length;
        }
        return frames;
    }

    private RegularMessage nextFrame(final int seq) {
        final Packet packet =
                holder.forwarder.nextPacket(holder.sendQueue, token.congestion().payloadBytes());
        return packet == null
                ? null
                : new RegularMessage(
                        settings.self(),
                        seq,
                        holder.originatedFrames++,
                        ring.ringId,
                        false,
                        packet.isSafe(),
                        packet.payload());
    }

    private RegularMessage nextOldFrame(final int seq, final OldFrame old) {
        return old == null
                ? null
                : new RegularMessage(
                        settings.self(),
                        seq,
                        holder.originatedFrames++,
                        ring.ringId,
                        true,
                        old.isObligation(),
                        old.encapsulated());
    }

    private TokenArrival kept(final OrfToken next, final int myAru) {
        return new TokenArrival(
                next, arrival.requestsOnArrival(), arrival.retransmitted(), myAru, arrival.released(), false);
    }

    private void pass(final OrfToken next) {
        if (ring.recovery != null && ring.recovery.onVisit(next.isRetransmitting(), next.seq(), next.aru())) {
            // Passed on only after this node has installed the ring: the next visit of the token may bring new
            // messages.
            holder.keepForInstall(next);
            out.add(new HolderEffect.ReportRecoveryComplete(ring.ringId));
        } else {
            holder.passToken(next, nowNs, out);
        }
    }
}
