/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.NodeId;

/**
 * The settings of ordering on one node. Names and meanings are those of corosync.conf(5), section totem.
 *
 * @param self this node
 * @param timers the times of the token
 * @param flow how much may be sent
 * @param loss when something counts as lost
 * @param initialSeq the frames of each ring are numbered from the seq after this: 0, or another value in tests of the
 *     wrap-around; the same on all nodes
 * @param mayWrap whether a ring goes on when its seqs run out; only for tests of the wrap-around
 */
public record TotemSettings(
        NodeId self, TokenTimers timers, FlowLimits flow, LossLimits loss, int initialSeq, boolean mayWrap) {

    /**
     * A missing frame is requested no sooner than this after it was noticed: when a rotation takes 15 us, the number of
     * visits means little.
     */
    public static final long MISS_TIME_NS = 1_000_000L;

    /** The token is held no sooner than this after the last message. */
    public static final long IDLE_TIME_NS = 10_000_000L;

    /** Whether a ring with this highest seq has used half of its seqs. The other half is ample time to replace it. */
    boolean isUsedUp(final int seq) {
        final long available = (1L << Integer.SIZE) - Integer.toUnsignedLong(initialSeq);
        return !mayWrap && Integer.toUnsignedLong(seq - initialSeq) >= available / 2;
    }
}
