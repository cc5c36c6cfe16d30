/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

/**
 * Remembers frames that this node has sent again and that are requested all the same. The requesting node may not hear
 * this one. If this node answered every request, it would remove it from the token before a node that is heard could
 * see it, for as long as the link is cut. So after two answers it leaves one request to the others.
 *
 * <p>Differs from Corosync, where the first node that has the frame always answers.
 */
final class UselessRetransmissions {

    private static final int ANSWERS_MAX = 2;

    /** Frames remembered: all that two nodes watch, each of which may be requested again. */
    private static final int REMEMBERED = 2 * RetransmitRequests.WATCHED_MAX;

    private final int[] seqs = new int[REMEMBERED];
    private final int[] answers = new int[REMEMBERED];
    private int count;
    private int oldest;

    /** Whether to answer this request for a frame that is stored here; if so, counts the answer. */
    boolean mayAnswer(final int seq) {
        for (int i = 0; i < count; i++) {
            if (seqs[i] == seq) {
                if (answers[i] < ANSWERS_MAX) {
                    answers[i]++;
                    return true;
                }
                answers[i] = 0;
                return false;
            }
        }
        final int place = count < REMEMBERED ? count++ : oldest++ % REMEMBERED;
        seqs[place] = seq;
        answers[place] = 1;
        return true;
    }

    /** The answer that {@link #mayAnswer} has just allowed goes on in a later visit, and counts only then. */
    void onUnfinished(final int seq) {
        for (int i = 0; i < count; i++) {
            if (seqs[i] == seq) {
                answers[i]--;
            }
        }
    }
}
