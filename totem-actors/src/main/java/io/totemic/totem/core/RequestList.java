/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.message.OrfToken;
import java.util.Arrays;

/**
 * The retransmit list of a token while a node works on it: the seq of each request, and the pieces that it asks for.
 * Requests are served from the front. One seq can stand twice, for different pieces.
 */
final class RequestList {

    private final int[] seqs = new int[OrfToken.RETRANSMIT_ENTRIES_MAX];
    private final long[] pieces = new long[OrfToken.RETRANSMIT_ENTRIES_MAX];
    private int size;

    boolean isFull() {
        return size == seqs.length;
    }

    void addLast(final int seq, final long wanted) {
        seqs[size] = seq;
        pieces[size++] = wanted;
    }

    void addFirst(final int seq, final long wanted) {
        System.arraycopy(seqs, 0, seqs, 1, size);
        System.arraycopy(pieces, 0, pieces, 1, size++);
        seqs[0] = seq;
        pieces[0] = wanted;
    }

    /** The pieces of this frame that are asked for; 0 if it is not requested. */
    long piecesOf(final int seq) {
        long wanted = 0;
        for (int i = 0; i < size; i++) {
            wanted |= seqs[i] == seq ? pieces[i] : 0;
        }
        return wanted;
    }

    void clear() {
        size = 0;
    }

    int size() {
        return size;
    }

    int[] seqs() {
        return Arrays.copyOf(seqs, size);
    }

    long[] pieces() {
        return Arrays.copyOf(pieces, size);
    }
}
