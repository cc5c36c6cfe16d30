/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.group.GroupMember;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One replica's part in bringing the chosen state to the members that lack it: as the entries that each has missed if
 * the source still has those, and otherwise as a snapshot. The bytes travel beside the ring. Only reports of how far
 * they have got are ordered.
 *
 * <p>Source: {@code docs/decisions/0191-catching-up-leaves-the-ring.md}.
 */
final class CatchUp {

    /** A receiver reports when it has got so much further, and with each tick in which it has got any further. */
    private static final int REPORT_THOUSANDTHS = 64;

    private final GroupMember self;
    private final int chunkBytes;
    private final Outbox outbox;
    private final LogTail tail;
    private final Pacing pacing;
    private final Chain chain = new Chain();
    private final Laggards laggards = new Laggards();

    /** The last confirmed version of the last regular configuration; null if a state has been in force here since. */
    private Version checkpoint;

    private Version shown = Version.UNKNOWN;
    private int snapshotsDecoding;
    private boolean hasReplayFailed;
    private boolean isOutrun;
    private LogTail.Received replayed;

    // Of the current round.
    private long sentBytesAtBegin;
    private long reportedBytes;
    private int reportedThousandths;

    /** Null unless one is under way. */
    @MixedWith(Level.V0_6)
    private OrderedTransfer ordered;

    CatchUp(final GroupMember self, final ReplicaSettings settings, final Outbox outbox, final LogTail tail) {
        this.self = self;
        chunkBytes = settings.chunkBytes();
        pacing = new Pacing(settings.heldBackBytesMax());
        this.outbox = outbox;
        this.tail = tail;
    }

    LogTail tail() {
        return tail;
    }

    Chain chain() {
        return chain;
    }

    Laggards laggards() {
        return laggards;
    }

    /** Whether a member of the current round still lacks its state. */
    boolean isTransferring() {
        return ordered != null || !laggards.isEmpty();
    }

    /** Whether a member of this round may be waiting for bytes of this replica. */
    boolean isSending(final Agreement agreement) {
        return ordered != null ? agreement.source().equals(self) : laggards.areServedHere();
    }

    /** The members that keep the transfers of this round from ending. */
    List<GroupMember> awaited(final Agreement agreement) {
        if (ordered != null) {
            return List.of(agreement.source());
        }
        return chain.sources().isEmpty() ? laggards.fetching() : chain.sources();
    }

    boolean isDecoding() {
        return snapshotsDecoding > 0;
    }

    /** A request of any member was delivered. */
    void onRequest(final Entry entry) {
        if (isTransferring()) {
            pacing.onRequest(entry.bytes());
        }
    }

    /** See {@link Pacing}. */
    boolean allowsRequests(final int members) {
        return !isTransferring()
                || pacing.allowsRequests(
                        ordered == null ? laggards.share() : ordered.chunks().deliveredShare(),
                        members * (outbox.sentBytes() - sentBytesAtBegin));
    }

    /** A receiver has room for only so many bytes of requests. */
    void onOutrun(final long roomBytes) {
        if (isTransferring()) {
            pacing.onOutrun(roomBytes);
        }
    }

    /** This replica has no room for what was written meanwhile, so the next round must not send it that either. */
    void onOutrunHere() {
        isOutrun = true;
    }

    long incomingBytes() {
        return ordered == null ? chain.bytes() : ordered.chunks().keptBytes();
    }

    void onShown(final Version version) {
        shown = version;
    }

    /** What is not confirmed by now may not become part of the next state. */
    void onRingEnded(final Version version, final Effects<ReplicaEffect> out) {
        final boolean isShown = !isDecoding() && shown.epoch() == version.epoch();
        checkpoint = isShown ? shown : version;
        out.add(new StateEffect.KeepCheckpoint(isShown));
    }

    void onApplied(final LogEntry entry) {
        tail.add(entry);
        if (entry instanceof LogEntry.Agreed) {
            checkpoint = null;
            hasReplayFailed = false;
        }
    }

    /** Replaces the state by the initial one. */
    void forget(final Effects<ReplicaEffect> out) {
        out.add(new StateEffect.Forget());
        checkpoint = null;
        tail.restartAt(Version.UNKNOWN);
        chain.clear(out);
    }

    /** The versions from which this replica could replay entries, the latest first. */
    List<Version> bases() {
        if (!tail.end().isKnown() || isDecoding() || hasReplayFailed) {
            return List.of();
        }
        return checkpoint == null ? List.of(tail.end()) : List.of(tail.end(), checkpoint);
    }

    /** Before its report, this replica says what it still expects of those sources that are able to send it. */
    void resume(
            final Round round,
            final Level level,
            final Predicate<GroupMember> isAble,
            final Effects<ReplicaEffect> out) {
        if (isOutrun || !level.transfersBesideRing()) {
            chain.clear(out);
        }
        isOutrun = false;
        final List<Version> expected = chain.resume(isAble, out);
        if (!expected.isEmpty()) {
            RareBranch.TRANSFER_OUTLASTS_ITS_ROUND.reach();
            outbox.add(new ReplicaMessage.Resuming(round, expected));
        }
    }

    /** A state was chosen. */
    void begin(final Agreement agreement, final Level level, final Effects<ReplicaEffect> out) {
        pacing.onBegun();
        sentBytesAtBegin = outbox.sentBytes();
        reportedBytes = chain.bytes();
        reportedThousandths = 0;
        if (!level.transfersBesideRing()) {
            beginInOrder(agreement, out);
            return;
        }
        laggards.onChosen(agreement, out);
        if (laggards.contains(self)) {
            chain.add(new Transfer(agreement.round(), agreement.source(), self), agreement.chosen(), out);
        } else if (agreement.source().equals(self)) {
            laggards.offer(agreement, tail, out);
        }
    }

    /** Tells the others how far this replica has got, if that is worth a message. Returns whether it has all. */
    boolean report(final Round round, final boolean isTick) {
        if (!laggards.contains(self) || reportedThousandths == ReplicaMessage.Fetched.ALL) {
            return false;
        }
        if (chain.isComplete(round)) {
            return true;
        }
        final int thousandths =
                Math.min(ReplicaMessage.Fetched.ALL - 1, (int) (chain.share() * ReplicaMessage.Fetched.ALL));
        final boolean isFar =
                thousandths >= reportedThousandths + REPORT_THOUSANDTHS && chain.bytes() >= reportedBytes + chunkBytes;
        if (isFar || (isTick && chain.bytes() != reportedBytes)) {
            report(round, thousandths);
        }
        return false;
    }

    void report(final Round round, final int thousandths) {
        reportedBytes = chain.bytes();
        reportedThousandths = thousandths;
        outbox.add(new ReplicaMessage.Fetched(round, thousandths));
    }

    /** This member has the state of the round. */
    void onCaughtUp(final GroupMember member, final Effects<ReplicaEffect> out) {
        final boolean wasTransferring = isTransferring();
        laggards.remove(member, out);
        if (member.equals(self)) {
            chain.clear(out);
        }
        if (wasTransferring && !isTransferring()) {
            pacing.onComplete();
        }
    }

    /** The chain and the offers outlast the round. */
    void onRoundOver(final Effects<ReplicaEffect> out) {
        if (isTransferring()) {
            pacing.onGivenUp();
        }
        laggards.onRoundOver();
        endInOrder(out);
    }

    /** Has the state installed, or the entries replayed. Returns true if the replica has the state from here on. */
    boolean apply(final Missed missed, final Effects<ReplicaEffect> out) {
        final LogTail.Received entries = missed.entries();
        if (missed.snapshot() == null) {
            replayed = entries;
            out.add(new StateEffect.Replay(isStepBack(), entries.base(), entries.entries()));
            return false;
        }
        snapshotsDecoding++;
        tail.onStateBytes(missed.snapshot().remainingBytes());
        tail.restartAt(entries.base());
        entries.entries().forEach(tail::add);
        out.add(new StateEffect.InstallSnapshot(entries.base(), missed.snapshot(), entries.entries()));
        return true;
    }

    void onInstalled() {
        snapshotsDecoding--;
    }

    private boolean isStepBack() {
        return !replayed.base().equals(tail.end());
    }

    void onReplayed() {
        if (isStepBack()) {
            RareBranch.REPLICA_STEPS_BACK.reach();
            tail.restartAt(replayed.base());
        }
        replayed.entries().forEach(tail::add);
        replayed = null;
    }

    /** This replica asks for snapshots until it has one. */
    void onReplayFailed(final Effects<ReplicaEffect> out) {
        hasReplayFailed = true;
        replayed = null;
        chain.clear(out);
    }

    @MixedWith(Level.V0_6)
    private void beginInOrder(final Agreement agreement, final Effects<ReplicaEffect> out) {
        if (!agreement.lagging().isEmpty()) {
            ordered = new OrderedTransfer(self, chunkBytes, outbox, agreement);
            if (agreement.source().equals(self)) {
                ordered.send(agreement, tail, out);
            }
        }
    }

    @MixedWith(Level.V0_6)
    void onChunkEncoded(final Round round, final byte[] bytes, final int remainingBytes) {
        if (ordered != null) {
            ordered.onChunkEncoded(round, bytes, remainingBytes);
        }
    }

    /** Returns the transfer if this chunk completes it. */
    @MixedWith(Level.V0_6)
    Optional<OrderedTransfer> onChunk(
            final GroupMember sender, final ReplicaMessage.Chunk chunk, final Effects<ReplicaEffect> out) {
        final Optional<OrderedTransfer> complete =
                Optional.ofNullable(ordered).filter(transfer -> transfer.onChunk(sender, chunk, out));
        if (complete.isPresent()) {
            pacing.onComplete();
            endInOrder(out);
        }
        return complete;
    }

    @MixedWith(Level.V0_6)
    private void endInOrder(final Effects<ReplicaEffect> out) {
        if (ordered != null) {
            out.add(new StateEffect.DropSnapshot());
        }
        ordered = null;
    }
}
