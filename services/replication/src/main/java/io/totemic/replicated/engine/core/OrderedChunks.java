/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.ByteSource;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.protocol.group.GroupMember;
import java.util.ArrayDeque;

/** The chunks of one round, which all members receive in the same order. Only those that lack the state keep them. */
@MixedWith(Level.V0_6)
final class OrderedChunks {

    private static final int UNKNOWN = -1;

    private final Round round;
    private final GroupMember source;
    private final boolean isNeeded;
    private final ArrayDeque<byte[]> chunks = new ArrayDeque<>();
    private int deliveredBytes;

    // As announced by the first chunk.
    private int totalBytes = UNKNOWN;
    private boolean isTail;

    OrderedChunks(final Round round, final GroupMember source, final boolean isNeeded) {
        this.round = round;
        this.source = source;
        this.isNeeded = isNeeded;
    }

    Round round() {
        return round;
    }

    /** The length of the chunks that this member keeps. */
    long keptBytes() {
        return isNeeded ? deliveredBytes : 0;
    }

    /** From 0 to 1. */
    double deliveredShare() {
        return totalBytes > 0 ? (double) deliveredBytes / totalBytes : 0;
    }

    /** These bytes as the chunk after those that were delivered. Called only by the source. */
    ReplicaMessage.Chunk next(final boolean isOfTail, final byte[] bytes, final int remainingBytes) {
        return new ReplicaMessage.Chunk(
                round, isOfTail, deliveredBytes, deliveredBytes + bytes.length + remainingBytes, bytes);
    }

    /** Whether the transfer continues with this chunk. All chunks must announce the same kind and length. */
    boolean accepts(final GroupMember sender, final ReplicaMessage.Chunk chunk) {
        return sender.equals(source)
                && chunk.round().equals(round)
                && chunk.offset() == deliveredBytes
                && (totalBytes == UNKNOWN || (chunk.totalBytes() == totalBytes && chunk.isTail() == isTail))
                && chunk.offset() + (long) chunk.bytes().length <= chunk.totalBytes();
    }

    /** Handles the delivery of an accepted chunk. Returns whether it is the last one. */
    boolean onChunk(final ReplicaMessage.Chunk chunk) {
        totalBytes = chunk.totalBytes();
        isTail = chunk.isTail();
        if (isNeeded) {
            chunks.addLast(chunk.bytes());
        }
        deliveredBytes += chunk.bytes().length;
        return chunk.isLast();
    }

    /** The content of all chunks, each of which is dropped when it has been read. */
    ByteSource content() {
        return ByteSource.of(totalBytes, chunks::removeFirst);
    }
}
