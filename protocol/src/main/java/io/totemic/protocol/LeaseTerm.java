/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import io.totemic.annotation.InternalApi;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The writable side of a {@link QuorumLease}: the token holder renews it, and the vote count says whether there is
 * quorum. Written by the ring loop, read by any thread.
 */
@InternalApi
public final class LeaseTerm {

    private final LongSupplier nowNs;
    private final boolean isFenced;
    private final QuorumLease lease = new QuorumLease(this);
    private long sinceNs = Long.MIN_VALUE;
    private long termNs;
    private long limitNs = Long.MAX_VALUE;
    private volatile long untilNs = Long.MIN_VALUE;
    private volatile long lastUntilNs = Long.MIN_VALUE;
    private volatile boolean isQuorate;
    private volatile long notBeforeNs = Long.MIN_VALUE;
    private volatile RingId ring;
    private volatile PrimaryRule rule = PrimaryRule.QUORATE;

    /**
     * A lease that is not held.
     *
     * @param nowNs the clock of the node; called by any thread
     */
    public LeaseTerm(final LongSupplier nowNs) {
        this(nowNs, false);
    }

    /** The same, for a cluster in which something else may fence lost nodes. */
    public LeaseTerm(final LongSupplier nowNs, final boolean isFenced) {
        this.nowNs = nowNs;
        this.isFenced = isFenced;
    }

    /** Whether something else fences lost nodes. */
    public boolean isFenced() {
        return isFenced;
    }

    /** The side that applications read. */
    public QuorumLease lease() {
        return lease;
    }

    long nowNs() {
        return nowNs.getAsLong();
    }

    boolean isHeld() {
        final long atNs = nowNs.getAsLong();
        return isQuorate && atNs < untilNs && atNs >= notBeforeNs;
    }

    boolean isHeldOn(final RingId expected) {
        // The ring is written before the lease begins, so it is read after.
        return isHeld() && expected.equals(ring);
    }

    Duration remaining() {
        return isHeld() ? until(untilNs, nowNs.getAsLong()) : Duration.ZERO;
    }

    Duration untilStart() {
        return until(notBeforeNs, nowNs.getAsLong());
    }

    PrimaryRule rule() {
        return rule;
    }

    /** Votes were counted on this ring, whose lease begins no sooner than given. Called before {@link #quorate}. */
    public void counted(final RingId newRing, final PrimaryRule newRule, final long newNotBeforeNs) {
        ring = newRing;
        rule = newRule;
        notBeforeNs = newNotBeforeNs;
    }

    /**
     * For how long no other part can be quorate without this node, although the ring on which this node was quorate has
     * ended; zero if another part may be.
     */
    public Duration remainingAfterRing() {
        return until(lastUntilNs, nowNs.getAsLong());
    }

    private static Duration until(final long endNs, final long atNs) {
        return endNs == Long.MIN_VALUE || endNs <= atNs ? Duration.ZERO : Duration.ofNanos(endNs - atNs);
    }

    /** Whether the current configuration is quorate and primary. Called by the vote count. */
    public void quorate(final boolean isNowQuorate) {
        isQuorate = isNowQuorate;
    }

    /** The lease ends at this time unless it is renewed; {@code Long.MIN_VALUE} ends it. */
    public void renewUntil(final long newUntilNs) {
        renew(newUntilNs, 0);
    }

    /**
     * The lease ends {@code newTermNs} after {@code newSinceNs}, or sooner if it is limited, unless it is renewed.
     * Called by the token holder.
     *
     * @param newSinceNs {@code Long.MIN_VALUE} ends the lease
     */
    public void renew(final long newSinceNs, final long newTermNs) {
        sinceNs = newSinceNs;
        termNs = newTermNs;
        update();
    }

    /**
     * The lease lasts no longer than this: by then, a member may have formed a ring without this node. Called by the
     * sync barrier.
     */
    public void limit(final long newLimitNs) {
        limitNs = newLimitNs;
        update();
    }

    /** How long the lease lasts from the time that was given with {@link #renew}. */
    public long termNs() {
        return Math.min(termNs, limitNs);
    }

    private void update() {
        final long newUntilNs = sinceNs == Long.MIN_VALUE ? Long.MIN_VALUE : sinceNs + termNs();
        untilNs = newUntilNs;
        // Tokens of a ring without quorum say nothing about what others do.
        if (isQuorate && newUntilNs != Long.MIN_VALUE) {
            lastUntilNs = newUntilNs;
        }
    }
}
