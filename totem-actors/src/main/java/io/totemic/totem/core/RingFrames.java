/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.SequenceNumbers;
import io.totemic.protocol.codec.RegularMessageCodec;
import io.totemic.protocol.message.Forward;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.RegularMessage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.agrona.collections.MutableLong;

/**
 * The tracker's state of one ring: its frames, how far they are delivered, how far they are safe, and the last token
 * that was accepted.
 *
 * <p>Source: paper sections 4 and 5.4.
 */
final class RingFrames {

    final RingId ringId;
    final SortQueue queue;
    final UselessRetransmissions vain = new UselessRetransmissions();
    final RequestList requestList = new RequestList();
    final RetransmitRequests requests;
    final PartialFrames partials;

    /** The number of members if all of them know congestion and pieces, and 0 otherwise. */
    int congestionHops;

    int delivered;
    int lastTokenSeq;

    /** Highest seq on the last token. Later frames may still be on their way after that token. */
    int lastTokenHighSeq;

    /** False only at the representative of a ring under recovery until it has created the token. */
    boolean isTokenMade = true;

    private final NodeId self;
    private final MutableLong forgedFrames;
    private int lastTokenAru;

    /** All members have acknowledged every frame up to this seq. */
    private int safeUpTo;

    /** The aru with which the last token leaves this node. */
    private int passedAru;

    /** Whether this node may raise the aru of the last token, and so does over the frames that it numbers. */
    private boolean isAruOwn;

    /**
     * Safe frames are delivered up to this seq. At a node that has raised the aru it is a rotation ahead of
     * {@link #safeUpTo}, which decides what is freed: flow control counts on all members freeing at about one time.
     */
    private int deliverableUpTo;

    // In RECOVERY: consecutive visits with a clear retransmit flag, and the highest seq on the token at the second one.
    private int flagClearVisits;
    private int recoveredSeq;

    /**
     * Seqs after a missing frame that are delivered although their originator is not in the transitional configuration.
     */
    private final Set<Integer> obligations = new HashSet<>();

    /** Obligations from an attempt that is not complete here: frames that they depend on may still be missing. */
    private final Set<Integer> announcedObligations = new HashSet<>();

    /** A ring without frames; frames that others forge on it are counted in {@code forgedFrames}. */
    RingFrames(final RingId ringId, final TotemSettings settings, final MutableLong forgedFrames) {
        this.ringId = ringId;
        this.forgedFrames = forgedFrames;
        self = settings.self();
        queue = new SortQueue(settings.initialSeq());
        partials = new PartialFrames(queue, settings.initialSeq());
        requests = new RetransmitRequests(settings.loss().missCountConst(), queue, partials);
        delivered = settings.initialSeq();
        safeUpTo = settings.initialSeq();
        deliverableUpTo = settings.initialSeq();
        passedAru = settings.initialSeq();
        lastTokenAru = settings.initialSeq();
        lastTokenHighSeq = settings.initialSeq();
        lastTokenSeq = settings.initialSeq() + SequenceNumbers.BEFORE_FIRST;
    }

    /**
     * Records an accepted token. All members have the frames that are covered by two consecutive arus, because each of
     * them could have lowered the aru in the rotation between.
     */
    void noteToken(final OrfToken token, final boolean isOperational) {
        lastTokenSeq = token.tokenSeq();
        final int covered = SequenceNumbers.earlier(token.aru(), lastTokenAru);
        safeUpTo = SequenceNumbers.later(safeUpTo, SequenceNumbers.earlier(covered, queue.aru()));
        lastTokenAru = token.aru();
        noteRotation(token);
        if (isOperational) {
            queue.releaseUpTo(SequenceNumbers.earlier(safeUpTo, delivered));
        } else {
            releaseRecovered();
            flagClearVisits = token.isRetransmitting() ? 0 : flagClearVisits + 1;
            if (flagClearVisits == 2) {
                recoveredSeq = token.seq();
            }
        }
    }

    /**
     * All members have the frames that the aru covered when the token left this node, and still covers on its return: a
     * member without one would have lowered it, and nobody else may raise it again.
     */
    private void noteRotation(final OrfToken token) {
        final int own = SequenceNumbers.earlier(token.aru(), queue.aru());
        deliverableUpTo = SequenceNumbers.later(deliverableUpTo, safeUpTo);
        deliverableUpTo = SequenceNumbers.later(deliverableUpTo, SequenceNumbers.earlier(passedAru, own));
        isAruOwn = AruWatch.mayRaise(token, self.value());
        passedAru = isAruOwn ? aruFor(token) : own;
    }

    /** The aru of this node as far as this token can carry it: a sequencer may have numbered further frames. */
    int aruFor(final OrfToken token) {
        return SequenceNumbers.earlier(queue.aru(), token.seq());
    }

    /** Another member has delivered all frames up to this seq. */
    void confirmUpTo(final int seq) {
        deliverableUpTo = SequenceNumbers.later(deliverableUpTo, SequenceNumbers.earlier(seq, queue.aru()));
    }

    /** This node has numbered a frame. It counts only if that was on the last token, and not on one before. */
    void noteOwn(final int seq) {
        if (isAruOwn && seq == passedAru + 1 && SequenceNumbers.isAfter(seq, lastTokenHighSeq)) {
            passedAru = seq;
        }
    }

    /**
     * In RECOVERY: whether this node has everything that the members of the transitional configuration could provide.
     * From then on one of them may have installed the ring.
     */
    boolean isRecovered() {
        return flagClearVisits >= 2 && !SequenceNumbers.isAfter(recoveredSeq, queue.aru());
    }

    /**
     * Takes the frames to deliver: those that are complete, not yet delivered, and either agreed or received by
     * enough members. Skips frames of RECOVERY, which are not messages of this ring.
     */
    List<RegularMessage> takeDeliverable(final MemberArus receipts) {
        return takeUpTo(deliverableUpTo, receipts::lacking);
    }

    /**
     * Takes the frames for the old regular configuration when the ring ends: up to the first missing frame, or up to
     * the first safe frame that not all members are known to have.
     *
     * @param highestDelivered highest seq that any member of the transitional configuration has delivered
     */
    List<RegularMessage> takeConfirmed(final int highestDelivered) {
        return takeUpTo(SequenceNumbers.later(safeUpTo, highestDelivered), seq -> Integer.MAX_VALUE);
    }

    /**
     * Takes the frames for the transitional configuration: everything else up to the first missing frame. After it,
     * only frames from members of {@code transitional}, since those cannot depend on what is missing, and frames that
     * this or another member is obliged to deliver.
     */
    List<RegularMessage> takeTail(final NodeSet transitional) {
        obligations.addAll(announcedObligations);
        final List<RegularMessage> tail = new ArrayList<>();
        for (int seq = delivered + 1; seq - queue.highSeq() <= 0; seq++) {
            final RegularMessage frame = queue.get(seq);
            final boolean isWanted = frame != null
                    && !frame.isEncapsulated()
                    && (seq - queue.aru() <= 0 || transitional.contains(frame.sender()) || obligations.contains(seq));
            if (isWanted) {
                tail.add(frame);
            }
        }
        delivered = SequenceNumbers.later(delivered, queue.highSeq());
        return tail;
    }

    /**
     * Stores a frame of this ring that arrived encapsulated on another.
     *
     * @return that frame; null if it was stored already, or belongs to a third ring
     */
    RegularMessage absorb(final RegularMessage encapsulating) {
        final RegularMessage old = encapsulating.isEncapsulated() ? RegularMessageCodec.unwrap(encapsulating) : null;
        if (old == null || !old.ringId().equals(ringId)) {
            return null;
        }
        if (encapsulating.isSafe()) {
            announcedObligations.add(old.seq());
        }
        // Stored even above the byte limit: the frame around it has arrived, and would not be requested again.
        return !isForged(old) && queue.put(old) ? old : null;
    }

    /**
     * Whether a received frame names this node as its sender but is not stored here; counts it. This node stores its
     * own frames when it numbers them, so another member must have forged it.
     */
    boolean isForged(final RegularMessage frame) {
        final boolean isForged =
                frame.sender().equals(self) && queue.isWithin(frame.seq()) && queue.get(frame.seq()) == null;
        if (isForged) {
            forgedFrames.increment();
        }
        return isForged;
    }

    /**
     * Makes space for the frame that this node has numbered {@code seq}. Only the node that has the token numbers
     * frames, so a frame of another sender in this place is forged.
     *
     * @return false if this seq was freed already, which a forged token can cause
     */
    boolean makeSpaceForOwn(final int seq) {
        final RegularMessage there = queue.get(seq);
        final boolean isFreed = !SequenceNumbers.isAfter(seq, queue.released());
        if (isFreed || (there != null && !there.sender().equals(self))) {
            forgedFrames.increment();
            queue.remove(seq);
        }
        return !isFreed;
    }

    /** An attempt ended before it was complete here, or {@link #oblige} has taken the obligations over. */
    void forgetAnnouncedObligations() {
        announcedObligations.clear();
    }

    /**
     * A member may have installed the next ring together with {@code transitional}, and delivered what these nodes
     * sent. So this node has to deliver it too.
     */
    void oblige(final NodeSet transitional) {
        obligations.addAll(announcedObligations);
        for (int seq = queue.aru() + 1; seq - queue.highSeq() <= 0; seq++) {
            final RegularMessage frame = queue.get(seq);
            if (frame != null && transitional.contains(frame.sender())) {
                obligations.add(seq);
            }
        }
    }

    /** The frames to send again in RECOVERY: all that are stored from {@code first} on. */
    List<OldFrame> encapsulatedFrom(final int first) {
        final List<OldFrame> frames = new ArrayList<>();
        for (int seq = first; seq - queue.highSeq() <= 0; seq++) {
            final RegularMessage old = queue.get(seq);
            if (old != null) {
                frames.add(new OldFrame(RegularMessageCodec.encapsulate(old), obligations.contains(seq)));
            }
        }
        return frames;
    }

    @SuppressWarnings("MixedMutabilityReturnType") // callers only read it
    private List<RegularMessage> takeUpTo(final int confirmed, final IntUnaryOperator lacking) {
        if (delivered == queue.aru()) {
            return List.of();
        }
        final List<RegularMessage> deliverable = new ArrayList<>(queue.aru() - delivered);
        while (delivered != queue.aru()) {
            final RegularMessage frame = queue.get(delivered + 1);
            if (!frame.isEncapsulated()) {
                final int mayLack = Bundle.mayLack(frame);
                if (mayLack < Forward.ANY
                        && SequenceNumbers.isAfter(delivered + 1, confirmed)
                        && lacking.applyAsInt(delivered + 1) > mayLack) {
                    break;
                }
                deliverable.add(frame);
            }
            delivered++;
        }
        return deliverable;
    }

    /**
     * Frees frames of RECOVERY that all members have, because each member has stored the old frames in them. So
     * recovery can send more frames than the queue can store.
     */
    private void releaseRecovered() {
        while (queue.released() != safeUpTo && queue.get(queue.released() + 1).isEncapsulated()) {
            queue.releaseUpTo(queue.released() + 1);
        }
        delivered = SequenceNumbers.later(delivered, queue.released());
    }
}
