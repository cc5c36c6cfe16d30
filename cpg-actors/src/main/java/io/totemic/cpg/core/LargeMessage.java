/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cpg.core;

import io.totemic.protocol.group.Payload;
import io.totemic.protocol.group.SendOptions;
import java.util.Arrays;
import java.util.Optional;

/**
 * A payload that is too large for one message, sent as a chain of chunks.
 *
 * <p>A member that joins in the middle of a chain has not seen its first chunk. So a change that adds a member
 * invalidates every chain whose first chunk was delivered before it. The sender sees that change at the same place in
 * the order as all others, and restarts the message.
 *
 * <p>A message that the node is given in parts cannot be restarted, because only its latest part is here.
 *
 * <p>Not thread-safe; called only by the cpg actor.
 */
final class LargeMessage {

    private final int totalBytes;
    private final SendOptions options;
    private final int chunkBytes;
    private int chain;

    /** The payload, or its latest part. */
    private byte[] payload;

    private int payloadOffset;
    private int submittedBytes;
    private int deliveredBytes;

    /** A message of {@code totalBytes}, of which {@code payload} is the whole or the first part. */
    LargeMessage(
            final byte[] payload,
            final int totalBytes,
            final SendOptions options,
            final int chain,
            final int chunkBytes) {
        this.payload = payload;
        this.totalBytes = totalBytes;
        this.options = options;
        this.chain = chain;
        this.chunkBytes = chunkBytes;
    }

    SendOptions options() {
        return options;
    }

    /** Whether the node is given the message in parts. */
    boolean isInParts() {
        return payloadOffset > 0 || payload.length < totalBytes;
    }

    /** Whether further parts are to come, and all chunks of the earlier ones have been submitted. */
    boolean isWaitingForPart() {
        return submittedBytes == payloadOffset + payload.length && submittedBytes < totalBytes;
    }

    /** Adds a part; returns false if it is not the next one. */
    boolean add(final Payload part) {
        if (!isWaitingForPart() || part.offset() != submittedBytes || part.wholeLength() != totalBytes) {
            return false;
        }
        payload = part.bytes();
        payloadOffset = submittedBytes;
        return true;
    }

    /** Lets go of a part whose chunks have all been submitted. */
    void dropPart() {
        payload = new byte[0];
        payloadOffset = submittedBytes;
    }

    /** Whether there is another chunk to submit, and fewer than {@code windowBytes} are waiting to be delivered. */
    boolean hasNext(final long windowBytes) {
        return submittedBytes < payloadOffset + payload.length && submittedBytes - deliveredBytes < windowBytes;
    }

    /** Length of the next chunk. */
    int nextBytes() {
        return Math.min(chunkBytes, payloadOffset + payload.length - submittedBytes);
    }

    /** The next chunk, for the member with this number. */
    byte[] next(final int number) {
        final int bytes = nextBytes();
        final int from = submittedBytes - payloadOffset;
        final byte[] data = Arrays.copyOfRange(payload, from, from + bytes);
        final boolean isFirst = submittedBytes == 0;
        submittedBytes += bytes;
        if (isFirst) {
            return CpgMessage.firstChunk(number, chain, totalBytes, data);
        }
        return CpgMessage.chunk(number, chain, submittedBytes == totalBytes, data);
    }

    /** A chunk that does not fit into the chain, so that receivers drop it; empty unless the chain is incomplete. */
    Optional<byte[]> breakOff(final int number) {
        return submittedBytes == 0 || submittedBytes == totalBytes
                ? Optional.empty()
                : Optional.of(CpgMessage.chunk(number, chain, submittedBytes + 1 < totalBytes, new byte[1]));
    }

    /** A chunk of this node was delivered; returns whether it was the last one of this message. */
    boolean onDelivered(final CpgMessage chunk) {
        if (chunk.chain() == chain) {
            deliveredBytes += chunk.dataBytes();
        }
        return deliveredBytes == totalBytes;
    }

    /** Whether a new member invalidates this chain. It does not if the first chunk is yet to be delivered. */
    boolean isRestarted() {
        return deliveredBytes > 0;
    }

    /** Restarts the message as another chain; chunks of the previous one that are still to come are ignored. */
    void begin(final int newChain) {
        chain = newChain;
        submittedBytes = 0;
        deliveredBytes = 0;
    }
}
