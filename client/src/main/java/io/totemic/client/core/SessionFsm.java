/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.core;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.totemic.client.core.SessionEffect.Beat;
import io.totemic.client.core.SessionEffect.Serve;
import io.totemic.protocol.Effects;
import io.totemic.protocol.Invariants;
import java.util.OptionalLong;
import java.util.function.LongUnaryOperator;

/**
 * Decides when a session that outlives its node moves, and when it is over. Moving costs nothing, so the client looks
 * for another node at the first sign of trouble. No lock depends on these decisions, only on its lease.
 *
 * <pre>
 * state      event                                           next state
 * any        the node serves, and stays                      PLACED
 * PLACED     the node has no quorum                          WAITING
 * WAITING    ... for longer than a change of the ring takes  SEARCHING
 * any        the node is leaving                             SEARCHING; heartbeats go on while the node drains
 * any        an answer is overdue, or a heartbeat fails      SEARCHING
 * any        the node no longer has the session              SEARCHING
 * any        a node is found, or a state has lost it         RESUMING
 * RESUMING   the node has taken the session                  PLACED; also from SEARCHING, if that answer was overdue
 * RESUMING   it has not, and a pause is over                 SEARCHING
 * any        no node has served for the timeout              OVER
 * any        a node says that the session has ended          OVER
 * </pre>
 *
 * <p>Not thread-safe. Source: {@code docs/decisions/0132-sessions-belong-to-the-cluster.md}.
 */
public final class SessionFsm {

    /** How long a node has to take a session. */
    public static final long RESUMED_WITHIN_NS = SECONDS.toNanos(4);

    private static final long WAIT_NS = SECONDS.toNanos(1);

    /** Holders renew their leases twice as often, which leaves them more time for a move. */
    private static final long WAIT_OF_HOLDER_NS = MILLISECONDS.toNanos(500);

    /** No other node could take over earlier, and the clients of a busy node must not all search at once. */
    private static final long OVERDUE_MIN_NS = SECONDS.toNanos(1);

    private static final long PAUSE_NS = MILLISECONDS.toNanos(100);
    private static final long SILENCES_APART_NS = SECONDS.toNanos(15);

    /** How long a node that still answers has for the calls that it had when the client moved. */
    private static final long LAST_ANSWERS_NS = SECONDS.toNanos(1);

    /**
     * A change of the ring keeps all nodes from serving for a moment, so a search would only cost them a handshake for
     * each client. A client waits this part of its timeout, at most {@link #RING_CHANGE_MAX_NS}, and up to half as long
     * again.
     */
    private static final int RING_CHANGES_IN_TIMEOUT = 10;

    private static final long RING_CHANGE_MAX_NS = SECONDS.toNanos(1);

    public enum State {
        PLACED,
        WAITING,
        SEARCHING,
        RESUMING,
        OVER
    }

    /** Whether a node is going to keep its clients. */
    public enum Departure {
        STAYING,
        /** It serves each client until that has moved. */
        DRAINING,
        LEAVING
    }

    /** The answer to a heartbeat that was sent at {@code sentNs}, and that the node could hold back for so long. */
    public record Status(boolean isServing, Departure departure, long sentNs, long waitNs) {}

    /** How long the client waits for an answer: first as long as a sound node needs, then a slow network. */
    public record Patience(long ofNodeNs, long ofNetworkNs) {}

    private final long timeoutNs;
    private final boolean knowsOtherServers;
    private final LongUnaryOperator jitter;

    private State state = State.PLACED;
    private long contactNs;
    private long roundTripNs;

    /** When to search; empty unless the node's last word was that it has no quorum. */
    private OptionalLong searchDueNs = OptionalLong.empty();

    /** Whether the search has begun because the node did not answer. */
    private boolean isSilent;

    /** The searches for a silent node that have followed each other closely, and when the last one began. */
    private int silences;

    private long silentAtNs;

    /** {@code jitter} gives a random time below its argument. */
    public SessionFsm(final long timeoutNs, final boolean knowsOtherServers, final LongUnaryOperator jitter) {
        this.timeoutNs = timeoutNs;
        this.knowsOtherServers = knowsOtherServers;
        this.jitter = jitter;
    }

    public State state() {
        return state;
    }

    /** A node has opened the session. */
    public void onOpened(final long nowNs, final Effects<SessionEffect> out) {
        contactNs = nowNs;
        out.add(new SessionEffect.CheckExpiry(nowNs + timeoutNs));
        out.add(new Beat(0, WAIT_NS));
    }

    /**
     * The patience for a call that the node may hold back for so long. If one node after another is late, all are
     * probably overloaded, and each move would add handshakes to that. So the client waits longer each time, up to a
     * third of its timeout more.
     */
    public Patience onSending(final long waitNs, final long nowNs) {
        checkOpen();
        silences = nowNs - silentAtNs > SILENCES_APART_NS ? 0 : silences;
        return new Patience(
                waitNs + Math.min(timeoutNs / 3, Math.max(0, silences - 1) * OVERDUE_MIN_NS),
                Math.min(Math.max(OVERDUE_MIN_NS, 2 * roundTripNs), RESUMED_WITHIN_NS / 2));
    }

    /** An answer has taken so long, without the time for which the node could hold it back. */
    public void onRoundTrip(final long tookNs) {
        roundTripNs = Math.max(roundTripNs / 2, tookNs);
    }

    public void onStatus(
            final Status status, final boolean holdsLock, final long nowNs, final Effects<SessionEffect> out) {
        checkOpen();
        Invariants.check(state != State.RESUMING, "a heartbeat of the last node counts during a move");
        if (status.departure != Departure.STAYING) {
            out.add(new SessionEffect.ExcuseGaps());
            search("the node is leaving", false, out);
        }
        if (status.departure == Departure.LEAVING) {
            out.add(new Serve(false));
        } else if (status.isServing) {
            // The answer may have waited for the end of a pause.
            contactNs = status.sentNs + Math.min(nowNs - status.sentNs, status.waitNs);
            searchDueNs = OptionalLong.empty();
            if (status.departure == Departure.STAYING) {
                enter(State.PLACED, out);
            }
            out.add(new Serve(true));
            out.add(new Beat(0, holdsLock ? WAIT_OF_HOLDER_NS : WAIT_NS));
        } else {
            onNoQuorum(status.sentNs, nowNs, out);
        }
    }

    /**
     * The node answers the next heartbeat as soon as it serves again. If all clients kept asking instead, they would
     * burden the nodes most while the ring changes.
     */
    private void onNoQuorum(final long sentNs, final long nowNs, final Effects<SessionEffect> out) {
        final String why = "the node has no quorum";
        final boolean isNews = searchDueNs.isEmpty();
        if (isNews) {
            final long patienceNs = Math.min(RING_CHANGE_MAX_NS, timeoutNs / RING_CHANGES_IN_TIMEOUT);
            searchDueNs = OptionalLong.of(nowNs + patienceNs + jitter.applyAsLong(patienceNs / 2));
        }
        out.add(new SessionEffect.ExcuseGaps());
        out.add(new Serve(false));
        final long untilSearchNs = searchDueNs.getAsLong() - nowNs;
        if (state == State.SEARCHING || NANOSECONDS.toMillis(untilSearchNs) <= 0) {
            search(why, false, out);
        } else {
            enter(State.WAITING, out);
            out.add(new SessionEffect.Blame(why));
        }
        out.add(new Beat(
                isNews || nowNs - sentNs >= PAUSE_NS ? 0 : PAUSE_NS,
                state == State.SEARCHING ? WAIT_OF_HOLDER_NS : Math.min(WAIT_OF_HOLDER_NS, untilSearchNs)));
    }

    /** The patience of {@link #onSending} is over. The answer may still come. */
    public void onOverdue(final long nowNs, final Effects<SessionEffect> out) {
        checkOpen();
        if (state != State.SEARCHING) {
            silences++;
            silentAtNs = nowNs;
        }
        search("it does not answer", true, out);
    }

    /** A heartbeat has failed. The node may still recover before another one is found. */
    public void onUnanswered(final String why, final Effects<SessionEffect> out) {
        checkOpen();
        out.add(new Serve(false));
        search(why, true, out);
        // A balancer would pass one new connection after another to the nodes that are left, each with a handshake.
        // The search through the only server asks the client's own node too.
        if (knowsOtherServers) {
            out.add(new Beat(2 * PAUSE_NS, 0));
        }
    }

    /** The node no longer has the session, but another node may take it. */
    public void onDisplaced(final Effects<SessionEffect> out) {
        checkOpen();
        out.add(new Serve(false));
        search("the node no longer has the session", false, out);
    }

    /** The session is about to be resumed. Returns how long its last node has for the calls that are open. */
    public long onResuming(final Effects<SessionEffect> out) {
        checkOpen();
        final long patienceNs = state == State.SEARCHING && isSilent ? 0 : LAST_ANSWERS_NS;
        enter(State.RESUMING, out);
        out.add(new Serve(false));
        return patienceNs;
    }

    /** Only a heartbeat counts as contact. Otherwise a slow client could keep its locks by moving for ever. */
    public void onResumed(final Effects<SessionEffect> out) {
        checkMoving();
        searchDueNs = OptionalLong.empty();
        enter(State.PLACED, out);
        out.add(new Beat(0, 0));
    }

    public void onNotResumed(final String why, final Effects<SessionEffect> out) {
        checkMoving();
        out.add(new SessionEffect.RetryLater(PAUSE_NS, why));
    }

    public void onRetry(final String why, final Effects<SessionEffect> out) {
        checkMoving();
        search(why, true, out);
    }

    public void onExpiryDue(final long nowNs, final Effects<SessionEffect> out) {
        checkOpen();
        if (nowNs - contactNs < timeoutNs) {
            out.add(new SessionEffect.CheckExpiry(contactNs + timeoutNs));
        } else {
            onEnded("no node has served this client for " + NANOSECONDS.toSeconds(timeoutNs) + " s", out);
        }
    }

    /** No node takes the session any more. */
    public void onEnded(final String why, final Effects<SessionEffect> out) {
        checkOpen();
        enter(State.OVER, out);
        out.add(new SessionEffect.GiveUp(why));
    }

    /** The client has left the session. */
    public void onLeft(final Effects<SessionEffect> out) {
        enter(State.OVER, out);
    }

    private void search(final String why, final boolean isUnanswered, final Effects<SessionEffect> out) {
        if (state != State.SEARCHING) {
            state = State.SEARCHING;
            isSilent = isUnanswered;
            out.add(new SessionEffect.Blame(why));
            out.add(new SessionEffect.BeginSearch(why));
        }
    }

    private void enter(final State next, final Effects<SessionEffect> out) {
        if (state == State.SEARCHING) {
            out.add(new SessionEffect.EndSearch());
        }
        state = next;
    }

    private void checkOpen() {
        Invariants.check(state != State.OVER, "a session that is over has had another input");
    }

    private void checkMoving() {
        Invariants.check(state == State.RESUMING || state == State.SEARCHING, "a session that is %s has moved", state);
    }
}
