/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.Deadlines;
import io.totemic.protocol.RingId;
import io.totemic.protocol.SequenceNumbers;
import io.totemic.protocol.message.OrfToken;

/**
 * Notices when the ring makes no progress: the token is overdue, the aru does not advance although messages are on
 * their way, or the members have not finished their synchronisation. It does not say whose fault that is.
 */
public final class StallWatch {

    /** Shorter stalls are not reported, so that a busy ring causes no messages. */
    static final long REPORT_AFTER_NS = 50_000_000L;

    /**
     * A stall of the ring, or its end.
     *
     * @param sinceNs when the ring last made progress; {@code Deadlines.NONE} if it makes progress now
     * @param missingSinceNs since when this node has been missing the same message; {@code Deadlines.NONE} if it misses
     *     none, or has not yet requested the message often enough
     * @param aru up to which this node has received all messages
     */
    public record Report(RingId ringId, long sinceNs, long missingSinceNs, int aru) {}

    private RingId ringId;
    private boolean isSynchronised;
    private long tokenDueNs = Deadlines.NONE;
    private int aru;
    private long behindSinceNs = Deadlines.NONE;
    private int ownAru;
    private long missingSinceNs = Deadlines.NONE;
    private long missingVisits;
    private boolean hasRepairFailed;
    private long reportedSinceNs;
    private long reportedMissingSinceNs;

    /** A ring is being recovered, and counts as stalled until it is synchronised. */
    void onRing(final RingId newRingId, final long nowNs) {
        ringId = newRingId;
        isSynchronised = false;
        tokenDueNs = nowNs;
        behindSinceNs = nowNs;
        missingSinceNs = Deadlines.NONE;
        reportedSinceNs = nowNs;
        reportedMissingSinceNs = Deadlines.NONE;
    }

    void onSynchronised() {
        isSynchronised = true;
        behindSinceNs = Deadlines.NONE;
    }

    /** The ring has ended. The membership protocol knows that itself. */
    void onStop() {
        ringId = null;
    }

    /**
     * A token has arrived, and the next one is due at {@code nextDueNs}, which is later if the token will be held.
     *
     * @param repairVisits on how many visits a message may be missing before that is reported. Time alone does not
     *     tell, because only the token can request a message, and the token may be slow or lost.
     */
    void onToken(final TokenArrival arrival, final long repairVisits, final long nextDueNs, final long nowNs) {
        final OrfToken token = arrival.token();
        tokenDueNs = nextDueNs;
        if (isSynchronised) {
            behindSinceNs = since(behindSinceNs, aru, token.aru(), token.seq(), nowNs);
        }
        if (arrival.hasNewPieces()) {
            // The repair is under way, so the wait begins anew.
            missingSinceNs = Deadlines.NONE;
        }
        final boolean isSameMissing = missingSinceNs != Deadlines.NONE && arrival.trackerAru() == ownAru;
        missingVisits = isSameMissing ? missingVisits + 1 : 1;
        hasRepairFailed = missingVisits > repairVisits;
        missingSinceNs = since(missingSinceNs, ownAru, arrival.trackerAru(), token.seq(), nowNs);
        aru = token.aru();
        ownAru = arrival.trackerAru();
    }

    private static long since(final long sinceNs, final int before, final int now, final int seq, final long nowNs) {
        if (now == seq) {
            return Deadlines.NONE;
        }
        return SequenceNumbers.isAfter(now, before) ? nowNs : Math.min(sinceNs, nowNs);
    }

    /** A held token was asked for, so it is due now. */
    void onTokenWanted(final long nowNs) {
        tokenDueNs = Math.min(tokenDueNs, nowNs);
    }

    /** Returns what has changed since the last call; null if nothing has. */
    public Report poll(final long nowNs) {
        if (ringId == null) {
            return null;
        }
        final long sinceNs = isSynchronised ? reportable(Math.min(tokenDueNs, behindSinceNs), nowNs) : behindSinceNs;
        final long missingNs =
                sinceNs == Deadlines.NONE || !hasRepairFailed ? Deadlines.NONE : reportable(missingSinceNs, nowNs);
        if (sinceNs == reportedSinceNs && missingNs == reportedMissingSinceNs) {
            return null;
        }
        reportedSinceNs = sinceNs;
        reportedMissingSinceNs = missingNs;
        return new Report(ringId, sinceNs, missingNs, ownAru);
    }

    private static long reportable(final long sinceNs, final long nowNs) {
        return sinceNs <= nowNs - REPORT_AFTER_NS ? sinceNs : Deadlines.NONE;
    }

    /** When to call {@link #poll} if no token arrives. */
    public long nextNs() {
        return ringId == null || reportedSinceNs != Deadlines.NONE
                ? Deadlines.NONE
                : Math.min(tokenDueNs, behindSinceNs) + REPORT_AFTER_NS;
    }
}
