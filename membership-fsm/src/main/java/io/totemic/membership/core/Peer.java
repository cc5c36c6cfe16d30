/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.Hearing;
import io.totemic.protocol.message.Join;
import io.totemic.protocol.message.MergeDetect;

/**
 * What this node knows about its link to another node, and how often the two could not remain in one ring. A node is
 * excluded for one of two reasons: it is quarantined while it cannot join because a link is missing, and it has to wait
 * for a time if it was lost too often.
 */
final class Peer {

    /**
     * Number of losses after which a node can still return at once, so that clusters recover quickly from crashes and
     * partitions.
     */
    static final int FREE_STRIKES = 5;

    /** Maximum waiting time in ns. */
    static final long HOLD_MAX_NS = 60_000_000_000L;

    /**
     * The losses of a node are forgotten after it has been a member for this time plus twice its last waiting time.
     */
    private static final long FORGIVEN_NS = 10_000_000_000L;

    /** The calls of a node are forgotten if it has made none for this time. */
    private static final long CALLS_FORGOTTEN_NS = 60_000_000_000L;

    private static final long NEVER = Long.MIN_VALUE;

    private final NodeId node;
    private long signNs = NEVER;
    private long heardNs = NEVER;
    private MergeDetect received;
    private long reportedNs = NEVER;
    private boolean isQuarantined;
    private int strikes;
    private long memberNs = NEVER;
    private long strikeNs = NEVER;
    private long holdNs;
    private boolean isReadmitted;
    private long ignoredFrames;
    private long callingNs;
    private long calledNs = NEVER;
    private Join putOff;
    private long putOffNs = NEVER;

    Peer(final NodeId node) {
        this.node = node;
    }

    NodeId node() {
        return node;
    }

    /** A frame of this peer arrived, possibly through another node. */
    void sign(final long nowNs) {
        signNs = nowNs;
    }

    /** A frame arrived directly from this peer. */
    void heard(final long nowNs) {
        signNs = nowNs;
        heardNs = nowNs;
    }

    /** This peer reported which nodes it hears. */
    void received(final MergeDetect message, final long nowNs) {
        received = message;
        reportedNs = nowNs;
    }

    boolean hasShownSince(final long sinceNs) {
        return signNs != NEVER && signNs - sinceNs >= 0;
    }

    boolean isHeardSince(final long sinceNs) {
        return heardNs != NEVER && heardNs - sinceNs >= 0;
    }

    /** The last report of this peer if it arrived since {@code sinceNs}; otherwise null. */
    Hearing reportedSince(final long sinceNs) {
        return reportedNs != NEVER && reportedNs - sinceNs >= 0 ? received.hearing() : null;
    }

    /** The ring of this peer according to its last report. */
    RingId reportedRing() {
        return received.ringId();
    }

    /**
     * This peer was a candidate but did not become a member.
     *
     * @param isHeard whether it was heard but could not join
     * @return how long it has to wait, in ns; 0 if it can join again at once
     */
    long excluded(final boolean isHeard, final long consensusNs, final long nowNs) {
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

    /** This peer is a member of the ring that was installed. */
    void included(final long nowNs) {
        isQuarantined = false;
        memberNs = memberNs == NEVER ? nowNs : memberNs;
    }

    /** This peer announced that it leaves, so its next call is that of a new run. */
    void left() {
        isQuarantined = false;
    }

    /** Whether this peer cannot join the ring, as far as known. */
    boolean isQuarantined() {
        return isQuarantined;
    }

    /** Whether this peer must still wait because it was lost too often. */
    boolean isWaiting(final long nowNs) {
        return !isReadmitted && strikeNs != NEVER && nowNs - strikeNs < holdNs;
    }

    /** Ends the waiting time. */
    void readmit() {
        isReadmitted = true;
    }

    /**
     * Records a call of this peer from outside the ring, and returns for how long it has been calling. A pause of
     * {@code pauseNs} or more counts as only {@code intervalNs}, but does not begin the count anew: a peer that is
     * heard only through its messages may always have such pauses.
     */
    long called(final long pauseNs, final long intervalNs, final long nowNs) {
        if (isCalling(pauseNs, nowNs)) {
            callingNs += nowNs - calledNs;
        } else {
            callingNs = isCalling(CALLS_FORGOTTEN_NS, nowNs) ? callingNs + intervalNs : 0;
        }
        calledNs = nowNs;
        return callingNs;
    }

    /** Whether this peer has called from outside the ring within the last {@code withinNs}. */
    boolean isCalling(final long withinNs, final long nowNs) {
        return calledNs != NEVER && nowNs - calledNs < withinNs;
    }

    /** Defers a JOIN of this peer. It is processed if this node leaves its ring soon. */
    void putOff(final Join join, final long nowNs) {
        putOff = join;
        putOffNs = nowNs;
    }

    /** The last JOIN deferred since {@code sinceNs}; null if there is none. */
    Join putOffSince(final long sinceNs) {
        return putOff != null && putOffNs - sinceNs >= 0 ? putOff : null;
    }

    /** Another ring was installed; this peer has not called it yet. */
    void forgetCalls() {
        calledNs = NEVER;
        putOff = null;
    }

    void ignored() {
        ignoredFrames++;
    }

    PeerStatus status() {
        return new PeerStatus(node, isQuarantined, strikes, holdNs, ignoredFrames);
    }
}
