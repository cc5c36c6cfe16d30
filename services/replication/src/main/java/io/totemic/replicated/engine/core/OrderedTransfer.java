/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.ByteSource;
import io.totemic.protocol.Effects;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.protocol.group.GroupMember;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * How a ring of level 0.6 brings the chosen state to its members: as chunks in the total order, one at a time, and the
 * same for all. It ends with its round.
 */
@MixedWith(Level.V0_6)
final class OrderedTransfer {

    private final GroupMember self;
    private final int chunkBytes;
    private final Outbox outbox;
    private final OrderedChunks chunks;
    private ByteSource unsentTail;

    OrderedTransfer(final GroupMember self, final int chunkBytes, final Outbox outbox, final Agreement agreement) {
        this.self = self;
        this.chunkBytes = chunkBytes;
        this.outbox = outbox;
        chunks = new OrderedChunks(
                agreement.round(), agreement.source(), agreement.lagging().contains(self));
    }

    OrderedChunks chunks() {
        return chunks;
    }

    /** Called only by the source. */
    void send(final Agreement agreement, final LogTail tail, final Effects<ReplicaEffect> out) {
        final Optional<Version> base = earliestBase(agreement, tail);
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
    private static Optional<Version> earliestBase(final Agreement agreement, final LogTail tail) {
        final List<Version> reached = agreement.lagging().stream()
                .flatMap(member -> agreement.basesOf(member).stream().filter(tail::reaches).findFirst().stream())
                .toList();
        final boolean mustServeAll = agreement.durableReplicas() == 0 && !agreement.isHeldByEnough();
        return mustServeAll && reached.size() < agreement.lagging().size()
                ? Optional.empty()
                : reached.stream().min(Comparator.comparingLong(Version::index));
    }

    private void sendNext(final Effects<ReplicaEffect> out) {
        if (unsentTail == null) {
            out.add(new StateEffect.EncodeChunk());
        } else {
            final byte[] bytes = unsentTail.takeUpTo(chunkBytes);
            outbox.add(chunks.next(true, bytes, unsentTail.remainingBytes()));
        }
    }

    void onChunkEncoded(final Round round, final byte[] bytes, final int remainingBytes) {
        if (chunks.round().equals(round)) {
            outbox.add(chunks.next(false, bytes, remainingBytes));
        }
    }

    /** Returns whether this chunk completes the transfer. */
    boolean onChunk(final GroupMember sender, final ReplicaMessage.Chunk chunk, final Effects<ReplicaEffect> out) {
        if (!chunks.accepts(sender, chunk)) {
            return false;
        }
        final boolean isLast = chunks.onChunk(chunk);
        if (!isLast && sender.equals(self)) {
            sendNext(out);
        }
        return isLast;
    }

    /** What a member that lacked the state has received; empty if that does not lead on from one of its versions. */
    Optional<Missed> missed(final boolean isTail, final List<Version> bases, final Version chosen) {
        if (!isTail) {
            return Optional.of(new Missed(chunks.content(), new LogTail.Received(chosen, List.of())));
        }
        return LogTail.Received.decode(chunks.content().takeRest())
                .filter(all -> all.end().equals(chosen))
                .flatMap(all ->
                        bases.stream().flatMap(base -> all.after(base).stream()).findFirst())
                .map(entries -> new Missed(null, entries));
    }
}
