/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.ByteSource;
import io.totemic.protocol.Effects;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.group.GroupMember;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * One replica's part in bringing the chosen state to the members that lack it: as the entries that they have missed if
 * the source still has those, and otherwise as a snapshot.
 *
 * <p>Source: {@code docs/decisions/0077-catching-up.md}.
 */
final class CatchUp {

    private final GroupMember self;
    private final int chunkBytes;
    private final Outbox outbox;
    private final LogTail tail;
    private final Pacing pacing;

    /** The last confirmed version of the last regular configuration; null if a state has been in force here since. */
    private Version checkpoint;

    private Version shown = Version.UNKNOWN;
    private int snapshotsDecoding;
    private boolean hasReplayFailed;

    // Of the current round, or null.
    private SnapshotTransfer transfer;
    private long sentBytesAtBegin;
    private ByteSource unsentTail;
    private LogTail.Received replayed;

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

    boolean isTransferring() {
        return transfer != null;
    }

    boolean isDecoding() {
        return snapshotsDecoding > 0;
    }

    /** A request of any member was delivered. */
    void onRequest(final Entry entry) {
        if (transfer != null) {
            pacing.onRequest(entry.bytes());
        }
    }

    /** See {@link Pacing}. */
    boolean allowsRequests(final int members) {
        return transfer == null
                || pacing.allowsRequests(transfer.deliveredShare(), members * (outbox.sentBytes() - sentBytesAtBegin));
    }

    /** A receiver has room for only so many bytes of requests. */
    void onOutrun(final long roomBytes) {
        if (transfer != null) {
            pacing.onOutrun(roomBytes);
        }
    }

    long incomingBytes() {
        return transfer == null ? 0 : transfer.keptBytes();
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
    }

    /** The versions from which this replica could replay entries, the latest first. */
    List<Version> bases() {
        if (!tail.end().isKnown() || isDecoding() || hasReplayFailed) {
            return List.of();
        }
        return checkpoint == null ? List.of(tail.end()) : List.of(tail.end(), checkpoint);
    }

    /** A state was chosen that not all members have. */
    void begin(final Agreement agreement, final boolean isLacking, final Effects<ReplicaEffect> out) {
        transfer = new SnapshotTransfer(agreement.round(), agreement.source(), isLacking);
        pacing.onBegun();
        sentBytesAtBegin = outbox.sentBytes();
        if (!agreement.source().equals(self)) {
            return;
        }
        final Optional<Version> base = earliestBase(agreement);
        if (base.isPresent()) {
            unsentTail = ByteSource.of(tail.since(base.get()));
            sendNext(out);
        } else {
            out.add(new StateEffect.TakeSnapshot(agreement.round()));
        }
    }

    /**
     * From where the tail serves those that it can serve; empty if a snapshot is to be sent. The others then ask for a
     * snapshot in the next round, so nobody waits for it. But they cannot if the state is to rest on their memory.
     */
    private Optional<Version> earliestBase(final Agreement agreement) {
        final List<List<Version>> ofMembers = agreement.basesOfLagging();
        final List<Version> reached = ofMembers.stream()
                .flatMap(bases -> bases.stream().filter(tail::reaches).findFirst().stream())
                .toList();
        final boolean mustServeAll = agreement.durableReplicas() == 0 && !agreement.isHeldByMajority();
        return mustServeAll && reached.size() < ofMembers.size()
                ? Optional.empty()
                : reached.stream().min(Comparator.comparingLong(Version::index));
    }

    private void sendNext(final Effects<ReplicaEffect> out) {
        if (unsentTail == null) {
            out.add(new StateEffect.EncodeChunk());
        } else {
            final byte[] bytes = unsentTail.take(Math.min(chunkBytes, unsentTail.remainingBytes()));
            outbox.add(transfer.next(true, bytes, unsentTail.remainingBytes()));
        }
    }

    void onChunkEncoded(final Round round, final byte[] bytes, final int remainingBytes) {
        if (transfer != null && transfer.round().equals(round)) {
            outbox.add(transfer.next(false, bytes, remainingBytes));
        }
    }

    /** Returns the content of the transfer if this chunk completes it. Only a member that lacks it may read that. */
    Optional<ByteSource> onChunk(
            final GroupMember sender, final ReplicaMessage.Chunk chunk, final Effects<ReplicaEffect> out) {
        if (transfer == null || !transfer.accepts(sender, chunk)) {
            return Optional.empty();
        }
        if (!transfer.onChunk(chunk)) {
            if (sender.equals(self)) {
                // One at a time, so that there is capacity for other messages.
                sendNext(out);
            }
            return Optional.empty();
        }
        if (!chunk.isTail()) {
            tail.onStateBytes(chunk.totalBytes());
        }
        final ByteSource content = transfer.content();
        pacing.onComplete();
        endTransfer(out);
        return Optional.of(content);
    }

    /** The transfer is complete, or its round is over. */
    void endTransfer(final Effects<ReplicaEffect> out) {
        if (transfer != null) {
            pacing.onGivenUp();
            out.add(new StateEffect.DropSnapshot());
        }
        transfer = null;
        unsentTail = null;
    }

    void install(final ByteSource snapshot, final Version chosen, final Effects<ReplicaEffect> out) {
        snapshotsDecoding++;
        tail.restartAt(chosen);
        out.add(new StateEffect.InstallSnapshot(chosen, snapshot));
    }

    void onInstalled() {
        snapshotsDecoding--;
    }

    /** Has the missed entries applied. Returns false if they do not lead from a state of this replica to that one. */
    boolean replay(final ByteSource content, final Version chosen, final Effects<ReplicaEffect> out) {
        replayed = LogTail.Received.decode(content.takeRest())
                .filter(all -> all.end().equals(chosen))
                .flatMap(all -> bases().stream()
                        .flatMap(base -> all.after(base).stream())
                        .findFirst())
                .orElse(null);
        if (replayed != null) {
            out.add(new StateEffect.Replay(isStepBack(), replayed.base(), replayed.entries()));
        }
        return replayed != null;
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
    void onReplayFailed() {
        hasReplayFailed = true;
        replayed = null;
    }
}
