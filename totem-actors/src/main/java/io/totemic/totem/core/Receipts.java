/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.SequenceNumbers;
import io.totemic.protocol.message.Forward;
import io.totemic.protocol.message.Receipt;
import io.totemic.protocol.message.RegularMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;

/**
 * Acknowledges the frames of a sequencer to those who wait for them, and counts the receipts of the other members. A
 * frame is also its sequencer's receipt, because a sequencer has all frames before its own.
 *
 * <p>Part of the tracker, for one ring, and used only while that ring is operational.
 */
final class Receipts {

    /** In a larger ring, receipts from all members to all would cost more than they save. */
    static final int ALL_TO_ALL_MEMBERS_MAX = 5;

    /** The sequencer gets a receipt for its window after so many bytes. */
    private static final int WINDOW_STEP_BYTES = SequencerWindow.IN_FLIGHT_BYTES / 3;

    private record Arrived(RegularMessage frame, Bundle bundle) {}

    private final NodeId self;
    private final NodeSet members;
    private final RingFrames frames;
    private final MemberArus arus;
    private final List<Arrived> arrived = new ArrayList<>();

    /** Seqs of the frames with forwards of this node that wait to be confirmed. */
    private final Deque<Integer> awaited = new ArrayDeque<>();

    private int scannedSeq;
    private int unacknowledgedBytes;
    private int ownReservation;
    private int ownNumber;

    Receipts(final NodeId self, final NodeSet members, final RingFrames frames) {
        this.self = self;
        this.members = members;
        this.frames = frames;
        scannedSeq = frames.queue.released();
        arus = new MemberArus(members, scannedSeq);
    }

    void onReceipt(final Receipt receipt) {
        if (members.contains(receipt.sender()) && frames.queue.isWithin(receipt.aru())) {
            arus.raise(receipt.sender(), receipt.aru());
            frames.confirmUpTo(receipt.confirmedSeq());
        }
    }

    /** The token has freed frames. */
    void onToken() {
        arus.raiseAll(frames.queue.released());
    }

    /**
     * Takes the frames that can be delivered now, and acknowledges new ones.
     *
     * @param isByToken whether a reserved token is the occasion
     */
    List<RegularMessage> takeDeliverable(final boolean isByToken, final Effects<TrackerEffect> out) {
        final boolean hasOwn = scan();
        arus.raise(self, scannedSeq);
        final List<RegularMessage> deliverable = frames.takeDeliverable(arus);
        if (!arrived.isEmpty()) {
            acknowledge(out);
        }
        ForwardProgress.News news = hasOwn ? ForwardProgress.News.NUMBERED : null;
        while (!awaited.isEmpty() && isDelivered(awaited.getFirst())) {
            awaited.removeFirst();
            news = isByToken ? ForwardProgress.News.CONFIRMED_LATE : ForwardProgress.News.CONFIRMED;
        }
        if (news != null) {
            out.add(new TrackerEffect.ReportProgress(progress(news)));
        }
        return deliverable;
    }

    /** Reads the bundles up to the aru; returns whether a forward of this node is among them. */
    private boolean scan() {
        boolean hasOwn = false;
        while (scannedSeq != frames.queue.aru()) {
            final RegularMessage frame = frames.queue.get(++scannedSeq);
            final Bundle bundle = Bundle.of(frame);
            if (bundle == null) {
                continue;
            }
            arus.raise(frame.sender(), frame.seq());
            frames.confirmUpTo(bundle.confirmedSeq());
            if (!frame.sender().equals(self)) {
                arrived.add(new Arrived(frame, bundle));
            }
            if (noteOwn(bundle)) {
                hasOwn = true;
                if (bundle.mayLack() < Forward.ANY) {
                    awaited.addLast(frame.seq());
                }
            }
        }
        return hasOwn;
    }

    private boolean noteOwn(final Bundle bundle) {
        boolean hasOwn = false;
        for (final Bundle.Part part : bundle.parts()) {
            if (part.writer().equals(self)) {
                hasOwn = true;
                ownReservation = bundle.reservation();
                ownNumber = part.number();
            }
        }
        return hasOwn;
    }

    private void acknowledge(final Effects<TrackerEffect> out) {
        NodeSet targets = NodeSet.EMPTY;
        for (final Arrived each : arrived) {
            targets = targets.plus(waitersFor(each.frame, each.bundle));
            unacknowledgedBytes += SequencerWindow.bytesOf(each.frame.payload());
            if (unacknowledgedBytes >= WINDOW_STEP_BYTES || targets.contains(each.frame.sender())) {
                unacknowledgedBytes = 0;
                targets = targets.plus(each.frame.sender());
            }
        }
        arrived.clear();
        targets = targets.and(members).minus(self);
        if (!targets.isEmpty()) {
            out.add(new TrackerEffect.SendReceipt(
                    targets, new Receipt(self, frames.ringId, frames.queue.aru(), frames.delivered)));
        }
    }

    /** The members that wait for this frame, and may not be able to deliver it without a receipt of this node. */
    private NodeSet waitersFor(final RegularMessage frame, final Bundle bundle) {
        final boolean isHeldUp = !isDelivered(frame.seq());
        final boolean concernsAll = bundle.mayLack() == Forward.ANY ? isHeldUp : bundle.isUrgent();
        if (concernsAll && members.size() <= ALL_TO_ALL_MEMBERS_MAX) {
            return members;
        }
        NodeSet waiters = NodeSet.EMPTY;
        for (final Bundle.Part part : bundle.parts()) {
            final int knownHolders = part.writer().equals(frame.sender()) ? 1 : 2;
            if (isHeldUp || members.size() - knownHolders > bundle.mayLack()) {
                waiters = waiters.plus(part.writer());
            }
        }
        return waiters;
    }

    /**
     * The ring has ended with the delivery of {@code lastFrames}. Returns frames for those of these forwards that were
     * not delivered, so that their senders learn of their end. No other node sees these frames.
     */
    List<RegularMessage> undelivered(final List<Forward> forwards, final List<RegularMessage> lastFrames) {
        lastFrames.stream().map(Bundle::of).filter(Objects::nonNull).forEach(this::noteOwn);
        final ForwardProgress progress = progress(ForwardProgress.News.NUMBERED);
        final List<RegularMessage> undelivered = new ArrayList<>();
        for (final Forward forward : forwards) {
            if (!progress.covers(forward)) {
                final int seq = frames.delivered + 1 + undelivered.size();
                undelivered.add(new RegularMessage(self, seq, 0, frames.ringId, false, false, forward.packet()));
            }
        }
        return undelivered;
    }

    private ForwardProgress progress(final ForwardProgress.News news) {
        return new ForwardProgress(ownReservation, ownNumber, frames.delivered, news);
    }

    private boolean isDelivered(final int seq) {
        return !SequenceNumbers.isAfter(seq, frames.delivered);
    }
}
