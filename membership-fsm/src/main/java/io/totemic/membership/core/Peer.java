/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import io.totemic.membership.health.core.Absence;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.PeerStatus;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.Hearing;
import io.totemic.protocol.message.Join;
import io.totemic.protocol.message.MergeDetect;

/** What this node knows about its link to another node. */
final class Peer {

    /** The calls of a node are forgotten if it has made none for this time. */
    private static final long CALLS_FORGOTTEN_NS = 60_000_000_000L;

    private static final long NEVER = Long.MIN_VALUE;

    private final NodeId node;
    private long signNs = NEVER;
    private long heardNs = NEVER;
    private MergeDetect received;
    private long reportedNs = NEVER;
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

    PeerStatus status(final Absence absence) {
        return new PeerStatus(node, absence.isQuarantined(), absence.strikes(), absence.holdNs(), ignoredFrames);
    }
}
