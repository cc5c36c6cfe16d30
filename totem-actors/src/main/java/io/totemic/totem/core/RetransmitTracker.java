/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.membership.core.RecoveryPlan;
import io.totemic.membership.core.SealReport;
import io.totemic.protocol.Deadlines;
import io.totemic.protocol.Effects;
import io.totemic.protocol.Invariants;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import io.totemic.protocol.SequenceNumbers;
import io.totemic.protocol.TransitionalConfiguration;
import io.totemic.protocol.message.DiskReceipt;
import io.totemic.protocol.message.Forward;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.Piece;
import io.totemic.protocol.message.Receipt;
import io.totemic.protocol.message.RegularMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.agrona.collections.MutableLong;

/**
 * Stores the frames of the installed ring and of the ring under recovery, serves and makes retransmit requests, and
 * delivers messages in order.
 *
 * <p>Each frame is stored with the ring that it belongs to, also if it arrives encapsulated on another, and is kept
 * when an attempt fails. Between seal and install only recovery adds frames to the old ring; otherwise members of the
 * same transitional configuration could have different messages.
 *
 * <p>Not thread-safe; called only by the tracker actor. Source: paper sections 4 and 5.3.
 */
public final class RetransmitTracker {

    private enum Mode {
        SUSPENDED,
        RECOVERING,
        OPERATING
    }

    /** Slots in the queue of one ring. */
    public static final int QUEUE_CAPACITY = SortQueue.CAPACITY;

    /** The same foreign ring is reported at most once in this interval. */
    private static final long FOREIGN_REPORT_INTERVAL_NS = 5_000_000L;

    private TotemSettings settings;
    private final SlowReceiverWatch slowReceivers;
    private final TokenDelayWatch tokenDelays;
    private final List<Forward> openForwards = new ArrayList<>();
    private final FrameLimit frameLimit = new FrameLimit();
    private final RepairPacer pacer = new RepairPacer();
    private Mode mode = Mode.SUSPENDED;
    private RingFrames installed;
    private RingFrames recovering;
    private Receipts receipts;
    private DiskReceipts disks;
    private NodeSet diskWaiters = NodeSet.EMPTY;
    private NodeSet transitional = NodeSet.EMPTY;
    private boolean isSealed;
    private boolean wasReserved;

    private NodeId lastForeignSender;
    private RingId lastForeignRing;
    private long lastForeignReportNs;

    private long duplicateFrames;
    private long droppedFrames;
    private long droppedTokens;
    private long retransmittedFrames;
    private long requestedFrames;
    private final MutableLong forgedFrames = new MutableLong();

    /** A tracker without a ring. */
    public RetransmitTracker(final TotemSettings settings) {
        this.settings = settings;
        slowReceivers = new SlowReceiverWatch(settings.flow().windowSizeMessages());
        tokenDelays = new TokenDelayWatch(settings.self());
    }

    /** The configuration was reloaded. */
    public void onSettings(final TotemSettings next) {
        settings = next;
        slowReceivers.windowSize(settings.flow().windowSizeMessages());
        for (final RingFrames frames : new RingFrames[] {installed, recovering}) {
            if (frames != null) {
                frames.requests.limit(settings.loss().missCountConst());
            }
        }
    }

    /**
     * Frames from the network, in order of arrival. Everything that is deliverable afterwards is delivered together.
     */
    public void onFrames(final List<RegularMessage> frames, final long nowNs, final Effects<TrackerEffect> out) {
        for (final RegularMessage frame : frames) {
            onFrame(frame, nowNs, out);
        }
        deliverInOrder(out);
    }

    /** A piece of a frame from the network. The last missing piece counts as the arrival of the frame. */
    public void onPiece(final Piece piece, final long nowNs, final Effects<TrackerEffect> out) {
        final RingFrames frames = framesOf(piece.part().ringId());
        final RegularMessage whole = frames == null ? null : frames.partials.add(piece);
        if (whole != null) {
            onFrames(List.of(whole), nowNs, out);
        }
    }

    /** The ring under recovery or the installed one, if it has this id; null otherwise. */
    private RingFrames framesOf(final RingId ringId) {
        if (recovering != null && ringId.equals(recovering.ringId)) {
            return recovering;
        }
        return installed != null && ringId.equals(installed.ringId) ? installed : null;
    }

    private void onFrame(final RegularMessage frame, final long nowNs, final Effects<TrackerEffect> out) {
        final RingId ringId = frame.ringId();
        if (recovering != null && ringId.equals(recovering.ringId)) {
            storeRecovered(frame, out);
        } else if (installed != null && ringId.equals(installed.ringId)) {
            if (isSealed) {
                droppedFrames++;
            } else {
                tokenDelays.onFrame(frame.sender(), nowNs);
                store(installed, frame, out);
            }
        } else {
            reportForeign(frame.sender(), ringId, nowNs, out);
        }
    }

    /** A token from the network or from this node itself. */
    public void onToken(final OrfToken token, final long nowNs, final Effects<TrackerEffect> out) {
        final RingFrames frames = current();
        final TokenArrival.Outcome outcome = frames == null || !frames.isTokenMade
                ? null
                : TokenArrival.run(token, frames, mode == Mode.OPERATING, frameLimit, settings, nowNs);
        if (outcome == null) {
            droppedTokens++;
            return;
        }
        slowReceivers.onToken(token, nowNs, out);
        if (token.isReserved() || wasReserved) {
            tokenDelays.onRest();
        }
        wasReserved = token.isReserved();
        tokenDelays.onToken(token.ringId(), settings.timers().tokenNs(), nowNs, out);
        retransmittedFrames += outcome.served().countedFrames();
        pacer.onToken(outcome.served(), token.congestion().isPresent(), nowNs, out);
        final TokenArrival arrival = outcome.arrival();
        requestedFrames += outcome.requested();
        if (frameLimit.takeWarning(arrival.hasNewPieces(), nowNs)) {
            out.add(new TrackerEffect.ReportCongestion(false));
        } else if (frameLimit.takeAllClear()) {
            out.add(new TrackerEffect.ReportCongestion(true));
        }
        out.add(new TrackerEffect.PassToken(arrival));
        if (mode == Mode.OPERATING) {
            receipts.onToken();
            deliver(receipts.takeDeliverable(token.isReserved(), out), out);
        }
    }

    /** When to call {@link #onRepairsDue}; {@code Deadlines.NONE} if no repair waits. */
    public long repairsDueNs() {
        return pacer.dueNs();
    }

    /** Sends the next of the repairs that are being paced. */
    public void onRepairsDue(final long nowNs, final Effects<TrackerEffect> out) {
        pacer.onTime(nowNs, out);
    }

    /** A member has acknowledged frames directly. */
    public void onReceipt(final Receipt receipt, final Effects<TrackerEffect> out) {
        if (receipt.ringId().equals(operatingRing())) {
            receipts.onReceipt(receipt);
            deliverInOrder(out);
        }
    }

    /**
     * Frames that the sequencer of this node has numbered. They are sent from here, and only while their ring is
     * operational, because the other members take each as a receipt of this node.
     */
    public void onNumbered(final List<RegularMessage> numbered, final Effects<TrackerEffect> out) {
        if (!numbered.get(0).ringId().equals(operatingRing())) {
            droppedFrames += numbered.size();
            return;
        }
        numbered.forEach(frame -> storeOwn(installed, frame, out));
        out.add(new TrackerEffect.SendNumbered(numbered));
        deliverInOrder(out);
    }

    /** The disk of this node has reached this mark. {@link #onDiskMarksOver} follows the last of a series. */
    public void onDiskMark(final RingId ringId, final DiskReceipt.Mark mark, final NodeSet waiters) {
        if (ringId.equals(operatingRing())) {
            disks.add(mark);
            diskWaiters = diskWaiters.plus(waiters);
        }
    }

    /** The marks of one sync share a receipt. */
    public void onDiskMarksOver(final long nowNs, final Effects<TrackerEffect> out) {
        if (mode == Mode.OPERATING) {
            disks.sendTo(diskWaiters, nowNs, out);
        }
        diskWaiters = NodeSet.EMPTY;
    }

    /** A member says how far its disk has got. It repeats that if this node has yet to install the ring. */
    public void onDiskReceipt(final DiskReceipt receipt, final long nowNs, final Effects<TrackerEffect> out) {
        if (receipt.ringId().equals(operatingRing()) && disks.onReceipt(receipt, nowNs, out)) {
            out.add(new TrackerEffect.ReportDisk(receipt));
        }
    }

    /** When to call {@link #onDiskReceiptsDue}; {@code Deadlines.NONE} for never. */
    public long diskReceiptsDueNs() {
        return mode == Mode.OPERATING ? disks.dueNs() : Deadlines.NONE;
    }

    /** Sends the receipts for which nobody was known to wait, and repeats those that were lost. */
    public void onDiskReceiptsDue(final long nowNs, final Effects<TrackerEffect> out) {
        if (mode == Mode.OPERATING) {
            disks.onTime(nowNs, out);
        }
    }

    /** The sequencer has dropped a forward. */
    public void onForwardDropped() {
        droppedFrames++;
    }

    /** The ring has ended before the holder has seen these forwards numbered. */
    public void onOpenForwards(final List<Forward> forwards) {
        openForwards.addAll(forwards);
    }

    /** Frames that the holder of this node has numbered and sent: stored for retransmission and delivered here too. */
    public void onOriginated(
            final RingId ringId,
            final List<RegularMessage> originated,
            final long nowNs,
            final Effects<TrackerEffect> out) {
        final RingFrames frames = framesOf(ringId);
        if (frames == null) {
            // Numbered for an attempt that has failed since.
            RareBranch.FRAMES_OF_A_FAILED_ATTEMPT.reach();
            droppedFrames += originated.size();
            return;
        }
        Invariants.check(frames != installed || !isSealed, "frames were originated on sealed ring %s", ringId);
        for (final RegularMessage frame : originated) {
            if (storeOwn(frames, frame, out)) {
                frames.noteOwn(frame.seq());
            }
        }
        if (frames == installed) {
            tokenDelays.onOriginated(nowNs);
            deliverInOrder(out);
        }
    }

    private static boolean storeOwn(
            final RingFrames frames, final RegularMessage frame, final Effects<TrackerEffect> out) {
        final boolean hasSpace = frames.makeSpaceForOwn(frame.seq());
        if (hasSpace) {
            Invariants.check(frames.queue.put(frame), "own frame %s was there already", frame);
            noteStored(frame, out);
        }
        return hasSpace;
    }

    /** The node has entered GATHER. Frames of the old ring that an attempt has brought are kept. */
    public void onSuspend(final Effects<TrackerEffect> out) {
        if (mode == Mode.RECOVERING && installed != null && recovering.isRecovered()) {
            // Another member may have completed the attempt, and then delivers frames that this node has acknowledged.
            RareBranch.RECOVERY_ENDS_WITH_OBLIGATIONS.reach();
            installed.oblige(transitional);
        }
        if (installed != null) {
            installed.forgetAnnouncedObligations();
        }
        pacer.cancel();
        mode = Mode.SUSPENDED;
        recovering = null;
        isSealed = false;
        out.add(new TrackerEffect.PassSuspend());
    }

    /** The node has entered COMMIT, and everything that the holder has numbered has arrived here. */
    public void onSeal(final RingId attempt, final Effects<TrackerEffect> out) {
        isSealed = true;
        out.add(new TrackerEffect.ReportSeal(
                installed == null
                        ? new SealReport(attempt, settings.initialSeq(), settings.initialSeq(), settings.initialSeq())
                        : new SealReport(
                                attempt, installed.queue.aru(), installed.queue.highSeq(), installed.delivered)));
    }

    /** The node has entered RECOVERY. */
    public void onRecover(final RecoveryPlan plan, final Effects<TrackerEffect> out) {
        Invariants.check(isSealed, "cannot recover ring %s: it was not sealed", plan.oldRingId());
        recovering = new RingFrames(plan.ringId(), settings, forgedFrames);
        recovering.isTokenMade = !plan.ringId().representative().equals(settings.self());
        recovering.congestionHops = plan.members().size();
        transitional = plan.transitional();
        mode = Mode.RECOVERING;
        out.add(new TrackerEffect.PassRecover(
                plan,
                installed == null || !plan.isExchangeNeeded()
                        ? List.of()
                        : installed.encapsulatedFrom(plan.sendsFromSeq())));
    }

    /** This node creates the token of {@code ringId}. */
    public void onStartToken(final RingId ringId, final Effects<TrackerEffect> out) {
        if (recovering != null && recovering.ringId.equals(ringId)) {
            recovering.isTokenMade = true;
        }
        out.add(new TrackerEffect.PassStartToken(ringId));
    }

    /**
     * Recovery is complete: delivers the remaining messages of the old ring and the two configurations.
     *
     * <p>Messages up to the first missing frame, or up to the first safe message that not all members are known to
     * have, are delivered in the old regular configuration. The rest is delivered in the transitional one; after a
     * missing frame only if the originator is in that configuration. Paper section 5.4.
     */
    public void onInstall(final RecoveryPlan plan, final Effects<TrackerEffect> out) {
        Invariants.check(
                mode == Mode.RECOVERING && recovering.ringId.equals(plan.ringId()),
                "cannot install ring %s: it is not under recovery",
                plan.ringId());
        out.add(new TrackerEffect.PassInstall(plan));
        if (installed != null) {
            deliverRest(plan, out);
        }
        out.add(new TrackerEffect.DeliverConfiguration(
                new RegularConfiguration(plan.ringId(), plan.members(), plan.joined(), plan.level())));
        installed = recovering;
        receipts = new Receipts(settings.self(), plan.members(), installed);
        disks = new DiskReceipts(settings.self(), plan.ringId(), plan.members());
        recovering = null;
        isSealed = false;
        mode = Mode.OPERATING;
        tokenDelays.onRing(plan.ringId(), plan.members());
        deliverInOrder(out);
    }

    private void deliverRest(final RecoveryPlan plan, final Effects<TrackerEffect> out) {
        final List<RegularMessage> confirmed = installed.takeConfirmed(plan.highestDelivered());
        deliver(confirmed, out);
        out.add(new TrackerEffect.DeliverConfiguration(
                new TransitionalConfiguration(plan.ringId(), installed.ringId, plan.transitional(), plan.left())));
        final List<RegularMessage> tail = installed.takeTail(plan.transitional());
        final List<RegularMessage> unnumbered = receipts.undelivered(
                openForwards, Stream.concat(confirmed.stream(), tail.stream()).toList());
        openForwards.clear();

        final int gapSeq = installed.queue.aru() + 1;
        final int beforeGap = (int) tail.stream()
                .filter(frame -> SequenceNumbers.isBefore(frame.seq(), gapSeq))
                .count();
        deliver(tail.subList(0, beforeGap), out);
        if (beforeGap < tail.size() || !unnumbered.isEmpty()) {
            out.add(new TrackerEffect.DeliverGap(installed.ringId, gapSeq));
        }
        deliver(tail.subList(beforeGap, tail.size()), out);
        if (!unnumbered.isEmpty()) {
            out.add(new TrackerEffect.DeliverUnnumbered(unnumbered));
        }
    }

    /** The ring whose frames are delivered; null while a ring forms. */
    public RingId operatingRing() {
        return mode == Mode.OPERATING ? installed.ringId : null;
    }

    /** The highest seq that was stored for that ring. */
    public int highestSeq() {
        return installed.queue.highSeq();
    }

    /** Whether all frames of that ring up to this seq were delivered. */
    public boolean hasDelivered(final int seq) {
        return !SequenceNumbers.isAfter(seq, installed.delivered);
    }

    /** Frames received more than once. */
    public long duplicateFrames() {
        return duplicateFrames;
    }

    /** Dropped frames of a ring that was sealed or given up, and dropped forwards. */
    public long droppedFrames() {
        return droppedFrames;
    }

    /** Frames dropped because their sender cannot have numbered them: a member that has the key has forged them. */
    public long forgedFrames() {
        return forgedFrames.get();
    }

    /** Dropped tokens: duplicates, those of another ring, and those that came while none was expected. */
    public long droppedTokens() {
        return droppedTokens;
    }

    /** Frames sent again for other members. */
    public long retransmittedFrames() {
        return retransmittedFrames;
    }

    /** Frames requested from other members. */
    public long requestedFrames() {
        return requestedFrames;
    }

    /** How often each node was found to slow the ring down, by being far behind or by passing the token on late. */
    public SortedMap<NodeId, Long> timesSlow() {
        final TreeMap<NodeId, Long> times = new TreeMap<>(slowReceivers.timesSlow());
        tokenDelays.timesSlow().forEach((node, count) -> times.merge(node, count, Long::sum));
        return times;
    }

    /** Slots in use in the fuller one of the queues: from the last frame freed to the highest stored. */
    public int queuedFrames() {
        return Math.max(
                installed == null ? 0 : installed.queue.span(), recovering == null ? 0 : recovering.queue.span());
    }

    private RingFrames current() {
        return switch (mode) {
            case SUSPENDED -> null;
            case RECOVERING -> recovering;
            case OPERATING -> installed;
        };
    }

    /** Stores a frame of another node; returns whether it was missing until then. */
    private boolean store(final RingFrames frames, final RegularMessage frame, final Effects<TrackerEffect> out) {
        if (frames.isForged(frame)) {
            return false;
        }
        final boolean isNew = frames.queue.putReceived(frame);
        if (isNew) {
            frameLimit.onFrame();
            noteStored(frame, out);
        } else {
            duplicateFrames++;
        }
        return isNew;
    }

    private static void noteStored(final RegularMessage frame, final Effects<TrackerEffect> out) {
        // In frames of RECOVERY this flag marks an obligation.
        if (frame.isSafe() && !frame.isEncapsulated()) {
            out.add(new TrackerEffect.NoteStored(frame));
        }
    }

    private void deliverInOrder(final Effects<TrackerEffect> out) {
        if (mode == Mode.OPERATING) {
            deliver(receipts.takeDeliverable(false, out), out);
        }
    }

    private static void deliver(final List<RegularMessage> frames, final Effects<TrackerEffect> out) {
        if (!frames.isEmpty()) {
            out.add(new TrackerEffect.Deliver(frames));
        }
    }

    /** Stores a frame of the ring under recovery, and the frame that it encapsulates with the old ring. */
    private void storeRecovered(final RegularMessage frame, final Effects<TrackerEffect> out) {
        if (store(recovering, frame, out) && installed != null) {
            final RegularMessage old = installed.absorb(frame);
            if (old != null) {
                noteStored(old, out);
            }
        }
    }

    private void reportForeign(
            final NodeId from, final RingId ringId, final long nowNs, final Effects<TrackerEffect> out) {
        if (from.equals(lastForeignSender)
                && ringId.equals(lastForeignRing)
                && nowNs - lastForeignReportNs < FOREIGN_REPORT_INTERVAL_NS) {
            return;
        }
        lastForeignSender = from;
        lastForeignRing = ringId;
        lastForeignReportNs = nowNs;
        out.add(new TrackerEffect.ReportForeign(from, ringId));
    }
}
