/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.Piece;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides which missing frames a node requests: those that were missing on {@code miss_count_const} token visits and
 * for at least a millisecond. The same has to pass again before a request is repeated, except on a congested ring
 * whose token is slow.
 *
 * <p>Source: paper section 4.3. The minimum time is ours, because on a fast ring five visits pass while a frame is
 * still on its way.
 */
final class RetransmitRequests {

    /**
     * Missing frames watched at a time: more than fit on a token, so that when those have arrived the next have been
     * missing for long enough.
     */
    static final int WATCHED_MAX = 6 * OrfToken.RETRANSMIT_ENTRIES_MAX;

    /**
     * Under congestion a frame needs many requests. If the token has come round and this time has passed, the answer to
     * the last one is probably lost, and waiting for more visits would only leave the path unused.
     */
    static final long LOST_ANSWER_NS = 100_000_000L;

    /** A frame that is missing. */
    private static final class Miss {
        private final int seq;
        private int visits;
        private long sinceNs;
        private boolean wasRequested;

        Miss(final int seq, final long sinceNs) {
            this.seq = seq;
            this.sinceNs = sinceNs;
        }
    }

    private final SortQueue queue;
    private final PartialFrames partials;
    private int missCountConst;
    private List<Miss> misses = List.of();

    RetransmitRequests(final int missCountConst, final SortQueue queue, final PartialFrames partials) {
        this.missCountConst = missCountConst;
        this.queue = queue;
        this.partials = partials;
    }

    /** Changes on how many visits a frame must be missing. */
    void limit(final int newMissCountConst) {
        missCountConst = newMissCountConst;
    }

    /**
     * Adds the requests of this node to those that it could not serve.
     *
     * @param tokenSeq highest seq on the ring
     * @param isCongested whether frames are repeated in pieces
     * @return whether this node has asked for one of these frames before
     */
    boolean add(final RequestList requests, final int tokenSeq, final boolean isCongested, final long nowNs) {
        misses = queue.aru() - tokenSeq >= 0 ? List.of() : findMisses(tokenSeq, nowNs);
        boolean isRepeated = false;
        for (final Miss miss : misses) {
            miss.visits++;
            if (!isDue(miss, isCongested, nowNs) || requests.isFull()) {
                continue;
            }
            final long standing = requests.piecesOf(miss.seq);
            final long missing = isCongested ? partials.missingOf(miss.seq) : Piece.ALL;
            // Nothing tells which pieces a frame has of which none has arrived, so any request for it has to do.
            final long wanted = missing == Piece.ALL && standing != 0 ? 0 : missing & ~standing;
            if (wanted == 0) {
                continue;
            }
            if (isCongested && miss.seq == queue.aru() + 1) {
                // All delivery waits for this frame, and the pieces of a full list take some fifty visits.
                requests.addFirst(miss.seq, wanted);
            } else {
                requests.addLast(miss.seq, wanted);
            }
            isRepeated |= miss.wasRequested;
            miss.wasRequested = true;
            miss.visits = 0;
            miss.sinceNs = nowNs;
        }
        return isRepeated;
    }

    private boolean isDue(final Miss miss, final boolean isCongested, final long nowNs) {
        final long waitedNs = nowNs - miss.sinceNs;
        return (miss.visits >= missCountConst && waitedNs >= TotemSettings.MISS_TIME_NS)
                || (isCongested && miss.wasRequested && waitedNs >= LOST_ANSWER_NS);
    }

    private List<Miss> findMisses(final int tokenSeq, final long nowNs) {
        final List<Miss> found = new ArrayList<>();
        int known = 0;
        for (int seq = queue.aru() + 1;
                seq - tokenSeq <= 0 && found.size() < WATCHED_MAX && queue.isWithin(seq);
                seq++) {
            if (queue.get(seq) != null) {
                continue;
            }
            while (known < misses.size() && misses.get(known).seq - seq < 0) {
                known++;
            }
            found.add(known < misses.size() && misses.get(known).seq == seq ? misses.get(known) : new Miss(seq, nowNs));
        }
        return found;
    }
}
