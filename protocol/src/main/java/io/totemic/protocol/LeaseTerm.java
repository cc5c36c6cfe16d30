/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import io.totemic.annotation.InternalApi;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The writable side of a {@link QuorumLease}: the token holder reports tokens, and votequorum what they and the
 * promises of other nodes are worth. Written by the ring loop, read by any thread.
 */
@InternalApi
public final class LeaseTerm {

    /** A time before all others. */
    public static final long PAST_NS = Long.MIN_VALUE;

    /** Sees each change of a lease, for checkers. */
    @FunctionalInterface
    public interface Observer {
        Observer NONE = (ring, fromNs, untilNs) -> {};

        /** Until the next call, the lease is held between these times of the node's clock. */
        void leased(RingId ring, long fromNs, long untilNs);
    }

    /**
     * What the members of a ring with promises have said about nodes that they have lost.
     *
     * @param atNs when all holders on those nodes have stopped
     * @param delayNs how long a holder needs to notice a loss and stop; 0 unless the ring watches for silence
     */
    public record Takeover(long atNs, long delayNs) {}

    private final LongSupplier nowNs;
    private final boolean isFenced;
    private final Observer observer;
    private final QuorumLease lease = new QuorumLease(this);
    private long tokenSinceNs = PAST_NS;
    private long lastTokenNs = PAST_NS;
    private long tokenTermNs;
    private long limitNs = Long.MAX_VALUE;
    private boolean areTokensCounted;
    private long tokensUntilNs = PAST_NS;
    private long echoesUntilNs = PAST_NS;
    private RingId primaryRing;
    private long silenceNs;
    private volatile RingId installed;
    private volatile long untilNs = PAST_NS;
    private volatile boolean isQuorate;
    private volatile long notBeforeNs = PAST_NS;
    private volatile RingId ring;
    private volatile RingId promisedRing;
    private volatile Optional<Takeover> takeover = Optional.empty();
    private volatile PrimaryRule rule = PrimaryRule.QUORATE;

    /**
     * A lease that is not held.
     *
     * @param nowNs the clock of the node; called by any thread
     */
    public LeaseTerm(final LongSupplier nowNs) {
        this(nowNs, false, Observer.NONE);
    }

    /** The same, for a cluster in which something else may fence lost nodes. */
    public LeaseTerm(final LongSupplier nowNs, final boolean isFenced, final Observer observer) {
        this.nowNs = nowNs;
        this.isFenced = isFenced;
        this.observer = observer;
    }

    /** How much of a time that another node measures has certainly not passed there: its clock may be faster. */
    public static long reliablePartNs(final long promisedNs) {
        return promisedNs - promisedNs / 10;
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
        // In the reverse order of writing, and the clock last: the reader may be paused anywhere.
        final long endNs = untilNs;
        final boolean isInForce = isQuorate;
        final long startNs = notBeforeNs;
        final long atNs = nowNs.getAsLong();
        return isInForce && atNs < endNs && atNs >= startNs;
    }

    boolean isHeldOn(final RingId expected) {
        // The ring is written before the lease begins, so it is read after.
        return isHeld() && expected.equals(ring);
    }

    boolean isPromisedOn(final RingId expected) {
        return expected.equals(promisedRing) && isHeld() && expected.equals(installed);
    }

    Duration remaining() {
        return isHeld() ? until(untilNs) : Duration.ZERO;
    }

    Duration untilStart() {
        return until(notBeforeNs);
    }

    Optional<Takeover> takeover() {
        return takeover;
    }

    PrimaryRule rule() {
        return rule;
    }

    /** For how long no other part can be quorate without this node, even if its ring has ended. */
    public Duration remainingAfterRing() {
        return untilStart().isZero() ? until(untilNs) : Duration.ZERO;
    }

    private Duration until(final long endNs) {
        final long atNs = nowNs.getAsLong();
        return endNs <= atNs ? Duration.ZERO : Duration.ofNanos(endNs - atNs);
    }

    // Called by the token holder and the sync barrier.

    /**
     * The last two tokens of this ring arrived at these times.
     *
     * @param tokenRing null while there is no ring
     * @param tokenNs the token timeout
     */
    public void rotated(final RingId tokenRing, final long sinceNs, final long lastNs, final long tokenNs) {
        tokenTermNs = tokenNs;
        if (lastNs != lastTokenNs && tokenRing != null && tokenRing.equals(installed)) {
            tokenSinceNs = sinceNs;
            lastTokenNs = lastNs;
            countTokens(areTokensCounted);
        }
    }

    /** This is the shortest time that a member promises with each token. */
    public void limit(final long consensusNs) {
        final boolean isShorter = reliablePartNs(consensusNs) < limitNs;
        limitNs = reliablePartNs(consensusNs);
        if (isShorter && tokenSinceNs != PAST_NS) {
            tokensUntilNs = Math.min(tokensUntilNs, tokenSinceNs + limitNs);
            update();
        }
    }

    /** How long the lease lasts after the last token but one. */
    public long termNs() {
        return Math.min(tokenTermNs, limitNs);
    }

    // Called by votequorum.

    /** Only tokens of this ring are noted from now on, and they do not count yet. */
    public void installed(final RingId newRing) {
        installed = newRing;
        tokenSinceNs = PAST_NS;
        lastTokenNs = PAST_NS;
        countTokens(false);
    }

    /** The members of this ring may serve: what was granted on another one must be confirmed. */
    public void synchronised(final RingId newRing) {
        ring = newRing;
    }

    /** The ring excludes nodes after this silence; 0 if it does not. */
    public void silenceNs(final long newSilenceNs) {
        silenceNs = newSilenceNs;
    }

    /** After a pause of this length, the ring has gone on without this node. */
    public long toleratedPauseNs() {
        return silenceNs > 0 ? silenceNs : tokenTermNs;
    }

    /** When the last token of the installed ring arrived. */
    public long lastTokenNs() {
        return lastTokenNs;
    }

    /** Until when tokens alone give a lease. */
    public long tokensUntilNs() {
        return tokensUntilNs;
    }

    /** Votes are counted by this rule. */
    public void countedBy(final PrimaryRule newRule) {
        rule = newRule;
    }

    /**
     * This ring is primary. Called before its tokens or echoes count.
     *
     * @param startNs its lease begins no sooner
     * @param newTakeover empty unless all members make promises
     */
    public void primary(final RingId newRing, final long startNs, final Optional<Takeover> newTakeover) {
        primaryRing = newRing;
        notBeforeNs = startNs;
        takeover = newTakeover;
        promisedRing = newTakeover.isPresent() ? newRing : null;
    }

    /** Whether tokens of the installed ring renew the lease. */
    public void countTokens(final boolean areCounted) {
        areTokensCounted = areCounted;
        tokensUntilNs = areCounted && tokenSinceNs != PAST_NS ? tokenSinceNs + termNs() : PAST_NS;
        update();
    }

    /** Whether the lease is held while its time lasts. */
    public void quorate(final boolean isNowQuorate) {
        isQuorate = isNowQuorate;
        update();
    }

    /** Without tokens, the lease ends at this time. */
    public void renewUntil(final long newUntilNs) {
        echoesUntilNs = newUntilNs;
        update();
    }

    private void update() {
        untilNs = Math.max(tokensUntilNs, echoesUntilNs);
        observer.leased(primaryRing, notBeforeNs, isQuorate ? untilNs : PAST_NS);
    }
}
