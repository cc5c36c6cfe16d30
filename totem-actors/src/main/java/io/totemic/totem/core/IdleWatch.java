/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.SequenceNumbers;
import io.totemic.protocol.message.Congestion;

/**
 * Counts visits without progress, and decides when a ring is idle enough for its token to be held: after
 * {@code seqno_unchanged_const} visits and 10 ms, because on a fast ring thirty rotations take less time than an
 * application needs to create a message. A ring of one node holds its token as soon as its frames are freed: that
 * costs the next message nothing, and the token would otherwise take a whole core.
 */
final class IdleWatch {

    /** Frames are freed two rotations after they were sent. */
    private static final int VISITS_ALONE = 3;

    private final boolean isAlone;
    private int seqnoUnchangedConst;
    private int lastSeq;
    private int lastAru;
    private int lastRepairs;
    private int unchangedVisits;
    private long unchangedSinceNs;

    IdleWatch(final int seqnoUnchangedConst, final boolean isAlone, final long nowNs) {
        this.isAlone = isAlone;
        this.seqnoUnchangedConst = seqnoUnchangedConst;
        unchangedSinceNs = nowNs;
    }

    /** Changes after how many visits without progress the token is held. */
    void limit(final int newSeqnoUnchangedConst) {
        seqnoUnchangedConst = newSeqnoUnchangedConst;
    }

    /**
     * Records the progress of the ring; returns whether there was none since the last visit.
     *
     * @param seq highest seq on the ring
     * @param aru aru of the ring: while it grows, a member receives frames that it was missing
     * @param isLastSender whether this node is the one that will hold the token
     */
    boolean onToken(final int seq, final int aru, final boolean isLastSender, final long nowNs) {
        final boolean isFurther = seq != lastSeq || SequenceNumbers.isAfter(aru, lastAru);
        lastSeq = seq;
        lastAru = aru;
        if (isFurther) {
            reset(nowNs);
            return false;
        }
        unchangedVisits = Math.min(unchangedVisits, Integer.MAX_VALUE - 1) + 1;
        if (isLastSender && unchangedVisits == 1) {
            // The others see the last message in the rotation that ends here; none of them may start counting after
            // this node.
            unchangedSinceNs = nowNs;
        }
        return true;
    }

    /** A member that receives pieces makes progress, although the aru stands still until a frame is whole. */
    void onRepairs(final Congestion congestion, final long nowNs) {
        if (congestion.isPresent() && congestion.repairs() != lastRepairs) {
            reset(nowNs);
        }
        lastRepairs = congestion.repairs();
    }

    /** A node has something to send. */
    void reset(final long nowNs) {
        unchangedVisits = 0;
        unchangedSinceNs = nowNs;
    }

    /**
     * Whether the token is held, or believed to be held. The node that will hold it counts one visit more than the
     * others.
     */
    boolean isIdle(final boolean isLastSender, final long nowNs) {
        if (isAlone) {
            return unchangedVisits >= VISITS_ALONE;
        }
        return nowNs - unchangedSinceNs >= TotemSettings.IDLE_TIME_NS
                && unchangedVisits >= (long) seqnoUnchangedConst + (isLastSender ? 1 : 0);
    }
}
