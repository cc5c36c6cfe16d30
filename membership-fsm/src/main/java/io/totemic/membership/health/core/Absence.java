/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.health.core;

/**
 * How often this node and another one could not remain in one ring. The other node is quarantined while it cannot join
 * because a link is missing. If it was lost too often, it has to wait too; see {@link BackOff}.
 */
public final class Absence {

    /** Number of losses after which a node can still return at once, as it must after crashes and partitions. */
    public static final int FREE_STRIKES = 5;

    /** A node that was lost too often waits for at most this time, in ns. */
    public static final long HOLD_MAX_NS = 60_000_000_000L;

    /** The losses of a node are forgotten after it has been a member for this time plus twice its last waiting time. */
    private static final long FORGIVEN_NS = 10_000_000_000L;

    private static final long NEVER = Long.MIN_VALUE;

    private boolean isQuarantined;
    private int strikes;
    private long memberNs = NEVER;
    private long holdNs;

    Absence() {}

    /** The node was a candidate but did not become a member. Returns whether that has happened too often. */
    boolean strike(final long nowNs) {
        if (memberNs != NEVER && nowNs - memberNs > FORGIVEN_NS + 2 * holdNs) {
            strikes = 0;
        }
        memberNs = NEVER;
        return ++strikes > FREE_STRIKES;
    }

    /** The node has to wait for this time. {@code isHeard} says whether it was heard but could not join. */
    void excluded(final boolean isHeard, final long newHoldNs) {
        holdNs = newHoldNs;
        // After the waiting time the rings merge only if both sides want it, because the other side may still be
        // waiting.
        isQuarantined |= isHeard || holdNs > 0;
    }

    /** The node is a member of the ring that was installed. */
    public void included(final long nowNs) {
        isQuarantined = false;
        memberNs = memberNs == NEVER ? nowNs : memberNs;
    }

    /** The node announced that it leaves, so its next call is that of a new run. */
    public void left() {
        isQuarantined = false;
    }

    /** Whether the node cannot join the ring, as far as known. */
    public boolean isQuarantined() {
        return isQuarantined;
    }

    /** How often the node was lost since it was last forgiven. */
    public int strikes() {
        return strikes;
    }

    /** How long the node had to wait after the last loss, in ns. */
    public long holdNs() {
        return holdNs;
    }
}
