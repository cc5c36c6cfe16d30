/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.fuzz;

import io.totemic.ipc.core.SharedRing;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/**
 * What a client writes into the ring that it shares with the node. An input is the write index, the count of the
 * semaphore, and the data of the ring.
 */
final class ClientRingTarget implements FuzzTarget {

    private static final int DATA_BYTES = 4096;
    private static final int HEADER_BYTES = 8;
    private static final int MESSAGES_MAX = 64;

    private final ArrayFile header = new ArrayFile(SharedRing.HEADER_BYTES);
    private final ArrayFile data = new ArrayFile(DATA_BYTES);
    private final SharedRing.Scratch scratch = new SharedRing.Scratch(DATA_BYTES);
    private final byte[] message = new byte[DATA_BYTES];

    @Override
    public boolean decode(final byte[] input) {
        if (input.length < HEADER_BYTES) {
            return false;
        }
        header.clear();
        data.clear();
        header.put(0, input, 0, Integer.BYTES);
        header.put(SharedRing.SEMAPHORE_OFFSET, input, Integer.BYTES, Integer.BYTES);
        data.put(0, input, HEADER_BYTES, input.length - HEADER_BYTES);
        final SharedRing ring = new SharedRing(header, data, DATA_BYTES, header, scratch);
        int read = 0;
        int length = ring.next();
        while (length >= 0 && read < MESSAGES_MAX) {
            Expect.that(length < DATA_BYTES, "a message fits into its ring");
            ring.copy(0, message, 0, length);
            ring.giveBack();
            read++;
            length = ring.next();
        }
        return read > 0;
    }

    @Override
    public List<byte[]> seeds() {
        return List.of(ring(5), ring(16, 0, 300), ring(DATA_BYTES - 16));
    }

    /** A ring that has messages of these lengths. */
    private static byte[] ring(final int... lengths) {
        final byte[] input = new byte[HEADER_BYTES + DATA_BYTES];
        final ByteBuffer buffer = ByteBuffer.wrap(input).order(ByteOrder.nativeOrder());
        int words = 0;
        for (final int length : lengths) {
            buffer.putInt(HEADER_BYTES + 4 * words, length);
            buffer.putInt(HEADER_BYTES + 4 * words + 4, 0xA1A1A1A1);
            words += 2 + (length + 3) / 4;
        }
        buffer.putInt(0, words % (DATA_BYTES / 4));
        buffer.putInt(4, lengths.length);
        return input;
    }

    @Override
    public AllocationBound bound() {
        return new AllocationBound(4 * 1024, 1);
    }

    @Override
    public int longestInputBytes() {
        return HEADER_BYTES + DATA_BYTES;
    }
}
