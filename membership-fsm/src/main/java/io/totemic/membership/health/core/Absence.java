/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.health.core;

/**
 * How often this node and another one could not remain in one ring. The other node is quarantined while it cannot join
 * because a link is missing, and has to wait for a time if it was lost too often. The wait begins at {@code consensus}
 * and doubles with each further loss.
 */
public final class Absence {

    /**
     * Number of losses after which a node can still return at once, so that clusters recover quickly from crashes and
     * partitions.
     */
    public static final int FREE_STRIKES = 5;

    /** Maximum waiting time in ns. */
    public static final long HOLD_MAX_NS = 60_000_000_000L;

    /**
     * The losses of a node are forgotten after it has been a member for this time plus twice its last waiting time.
     */
    private static final long FORGIVEN_NS = 10_000_000_000L;

    private static final long NEVER = Long.MIN_VALUE;

    private boolean isQuarantined;
    private int strikes;
    private long memberNs = NEVER;
    private long strikeNs = NEVER;
    private long holdNs;
    private boolean isReadmitted;

    Absence() {}

    /**
     * The node was a candidate but did not become a member.
     *
     * @param isHeard whether it was heard but could not join
     * @return how long it has to wait, in ns; 0 if it can join again at once
     */
    public long excluded(final boolean isHeard, final long consensusNs, final long nowNs) {
        if (memberNs != NEVER && nowNs - memberNs > FORGIVEN_NS + 2 * holdNs) {
            strikes = 0;
        }
        memberNs = NEVER;
        strikes++;
        strikeNs = nowNs;
        isReadmitted = false;
        holdNs = 0;
        if (strikes > FREE_STRIKES) {
            holdNs = consensusNs;
            for (int i = FREE_STRIKES + 1; i < strikes && holdNs < HOLD_MAX_NS; i++) {
                holdNs *= 2;
            }
            holdNs = Math.min(holdNs, HOLD_MAX_NS);
        }
        // After the waiting time the rings merge only if both sides want it, because the other side may still be
        // waiting.
        isQuarantined |= isHeard || holdNs > 0;
        return holdNs;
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

    /** Whether the node must still wait because it was lost too often. */
    boolean isWaiting(final long nowNs) {
        return !isReadmitted && strikeNs != NEVER && nowNs - strikeNs < holdNs;
    }

    /** Ends the waiting time. */
    void readmit() {
        isReadmitted = true;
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
