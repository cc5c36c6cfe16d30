/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

/**
 * How many visits of the token it takes until something counts as lost, or the ring as idle.
 *
 * @param missCountConst number of token visits on which a frame must be missing before it is requested
 * @param failRecvConst visits without progress of aru after which this node has failed to receive
 * @param seqnoUnchangedConst idle visits after which the token is held
 * @param isHoldCancelledOnRetransmit whether the token is not held while frames are retransmitted
 */
public record LossLimits(
        int missCountConst, int failRecvConst, int seqnoUnchangedConst, boolean isHoldCancelledOnRetransmit) {

    /** A retransmission can be lost too, so one request without an answer proves little. */
    private static final int REQUESTS_FOR_REPAIR = 3;

    /**
     * The token visits during which a missing frame may still be repaired in the usual way. The first visit is extra,
     * because a frame may travel behind its token.
     */
    long repairVisits() {
        final long oneRequest = 1L + missCountConst;
        final long allRequests = 1L + (long) REQUESTS_FOR_REPAIR * missCountConst;
        // Once the token is held, nodes that miss the same frame would finish their counts far apart.
        final long beforeHold = seqnoUnchangedConst - 1L;
        return Math.max(oneRequest, Math.min(allRequests, beforeHold));
    }
}
