/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cpg.core;

import io.totemic.protocol.RareBranch;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.Payload;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Follows the chains of chunks, separately for each sender, and puts those together that are needed in one piece.
 *
 * <p>Not thread-safe; called only by the cpg actor.
 */
final class ChunkAssembly {

    /**
     * A chunk that continues its chain.
     *
     * @param part its bytes
     * @param whole the payload, if this chunk completes a chain that is put together; else null
     */
    record Added(Payload part, byte[] whole) {}

    private static final class Chain {
        private final int number;
        private final int totalBytes;

        /** Null if nobody needs the payload in one piece. */
        private byte[] bytes;

        private int length;

        private Chain(final int number, final int totalBytes, final boolean isWholeNeeded) {
            this.number = number;
            this.totalBytes = totalBytes;
            bytes = isWholeNeeded ? new byte[0] : null;
        }

        /** Allocates according to what has arrived, not to what was announced. */
        private void append(final byte[] content, final int from, final int count) {
            if (bytes != null) {
                if (length + count > bytes.length) {
                    bytes = Arrays.copyOf(bytes, (int)
                            Math.min(totalBytes, Math.max(2L * bytes.length, length + (long) count)));
                }
                System.arraycopy(content, from, bytes, length, count);
            }
            length += count;
        }
    }

    private final Map<GroupMember, Chain> chains = new TreeMap<>();
    private long restartedMessages;
    private long brokenChains;

    /**
     * Adds a chunk. Returns null if it continues no chain.
     *
     * @param isWholeNeeded whether the chain is put together or only checked; counts for a first chunk only
     */
    Added onChunk(final GroupMember sender, final CpgMessage chunk, final boolean isWholeNeeded) {
        if (chunk.isFirstChunk()) {
            if (chains.put(sender, new Chain(chunk.chain(), chunk.totalBytes(), isWholeNeeded)) != null) {
                brokenChains++;
            }
        }
        final Chain chain = chains.get(sender);
        if (chain == null || chain.number != chunk.chain()) {
            // The rest of a chain that was dropped.
            return null;
        }
        final int offset = chain.length;
        final long end = offset + (long) chunk.dataBytes();
        // libcpg copies parts into its buffer without any check.
        if (end > chain.totalBytes || chunk.isLastChunk() != (end == chain.totalBytes)) {
            chains.remove(sender);
            brokenChains++;
            return null;
        }
        chain.append(chunk.content(), chunk.dataOffset(), chunk.dataBytes());
        if (chunk.isLastChunk()) {
            chains.remove(sender);
        }
        return new Added(
                Payload.part(
                        ByteBuffer.wrap(chunk.content(), chunk.dataOffset(), chunk.dataBytes()),
                        offset,
                        chain.totalBytes),
                chunk.isLastChunk() ? chain.bytes : null);
    }

    /**
     * Drops the incomplete chains of these senders, which restart them because a new member has not seen the first
     * chunks.
     */
    void tear(final Predicate<GroupMember> senders) {
        final int before = chains.size();
        chains.keySet().removeIf(senders);
        RareBranch.LONG_MESSAGE_TORN.reachIf(chains.size() < before);
        restartedMessages += before - chains.size();
    }

    boolean hasChainOf(final GroupMember sender) {
        return chains.containsKey(sender);
    }

    /** The sender has left. */
    void forget(final GroupMember sender) {
        chains.remove(sender);
    }

    long restartedMessages() {
        return restartedMessages;
    }

    long brokenChains() {
        return brokenChains;
    }
}
