/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease;

import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Knows how young a ring must be before replicas may decide anything on it. Tokens and revisions begin with the
 * sequence of a ring. Two rings with a majority share a node, so the later one has the greater sequence. A ring that
 * has quorum without a majority may never have met the last one, and needs a sequence from the time of day instead.
 *
 * <p>Written by the ring loop, and read from any thread. Source: {@code docs/decisions/0125-numbers-never-repeat.md}.
 */
public final class RingCalendar {
    /** Lower sequences were counted from 0, by Corosync. A start keeps them low, for clients that have only 32 bits. */
    public static final long FIRST_SEQUENCE_BY_CLOCK = 1L << 32;

    /** A quorum device may take this long to vote for the ring that was formed on request. */
    private static final long VOTE_WITHIN_MS = 60_000;

    private final LongSupplier timeOfDayMs;
    private volatile long leastSeq;

    /** The members for which {@link #leastSeq} was set; empty once this node has been on a ring with other members. */
    private NodeSet dated = NodeSet.EMPTY;

    /** The requests for a new ring that wait for a change of the roster. */
    private final List<Runnable> deferred = new ArrayList<>();

    private boolean isRosterChanging;
    private RingId lastQuorateRing;
    private boolean wasQuorate;
    private boolean wasPrimary;
    private int lastExpectedVotes;

    /** The clock is that from which ring sequences begin. */
    public RingCalendar(final LongSupplier timeOfDayMs) {
        this.timeOfDayMs = timeOfDayMs;
    }

    /** Subscribers are about to receive this verdict. */
    void onVerdict(
            final RingId ring,
            final NodeSet members,
            final QuorumVerdict verdict,
            final boolean hasMajority,
            final boolean isPrimary) {
        if (verdict.state() == QuorumVerdict.State.PENDING) {
            return;
        }
        if (!members.equals(dated)) {
            dated = NodeSet.EMPTY;
        }
        if (verdict.isQuorate() && !hasMajority && (dated.isEmpty() || hasGainedSay(ring, verdict, isPrimary))) {
            dated = members;
            leastSeq = seqOfNow();
        }
        lastQuorateRing = verdict.isQuorate() ? ring : lastQuorateRing;
        wasQuorate = verdict.isQuorate();
        wasPrimary = isPrimary;
        lastExpectedVotes = verdict.expectedVotes();
    }

    private boolean hasGainedSay(final RingId ring, final QuorumVerdict verdict, final boolean isPrimary) {
        if (verdict.expectedVotes() < lastExpectedVotes || (wasQuorate && isPrimary && !wasPrimary)) {
            return true;
        }
        // A ring that was formed on request must not ask for the next one just because its device votes late.
        final boolean isFirstVote =
                !ring.equals(lastQuorateRing) && ring.seq() > leastSeq && seqOfNow() - leastSeq <= VOTE_WITHIN_MS;
        return !wasQuorate && !isFirstVote;
    }

    /**
     * The ring has quorum by the roster with this number. After any change of the roster, nodes may have been given
     * up before this node started. A start usually takes the sequence to the time of day, but not one of Corosync's.
     */
    void onRosterNumber(final RingId ring, final long number) {
        if (number > 1 && !isByClock(ring.seq()) && !isByClock(leastSeq) && isByClock(seqOfNow())) {
            leastSeq = seqOfNow();
        }
    }

    private static boolean isByClock(final long seq) {
        return Long.compareUnsigned(seq, FIRST_SEQUENCE_BY_CLOCK) >= 0;
    }

    /** Says whether the members of the current ring are storing a change of the roster. */
    synchronized void onRoster(final boolean isChanging) {
        isRosterChanging = isChanging;
        if (!isChanging) {
            deferred.forEach(Runnable::run);
            deferred.clear();
        }
    }

    /**
     * Runs a request for a new ring, but not during a change of the roster: the next ring would count by the new
     * roster without the expected votes that an operator has just set. The request must only send a message.
     */
    public synchronized void request(final Runnable renewal) {
        if (isRosterChanging) {
            deferred.add(renewal);
        } else {
            renewal.run();
        }
    }

    /** The least sequence of a ring on which replicas may decide; 0 if any will do. */
    public long leastSeq() {
        return leastSeq;
    }

    /** A sequence above those of all rings so far, if the clocks of the nodes are about right. */
    public long seqOfNow() {
        return timeOfDayMs.getAsLong();
    }
}
