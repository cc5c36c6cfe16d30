/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.client.transport.Transport;
import io.totemic.client.transport.Transport.Answered;
import io.totemic.client.transport.Transport.Failed;
import io.totemic.client.transport.Transport.Failure;
import io.totemic.client.transport.Transport.Response;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.StateName;
import io.totemic.map.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a client in a session: opens one with a node that serves, and another when that one is over. Its
 * {@link Heartbeats} decide when it is. Part of the loop.
 */
final class Attachment {

    /** What the network and a busy node may add to the time of a call. */
    static final Duration GRACE = Duration.ofMillis(1_500);

    static final Duration PAUSE = Duration.ofMillis(100);
    static final String SESSION_UNKNOWN =
            "the node has ended the session, or a load balancer has sent the call to another node";

    private static final Duration OPENED_WITHIN = Duration.ofSeconds(2);
    private static final int BACKOFF_MAX = 5;

    /** So that the pause after a round reaches 3.2 s, and a random time of as much again. */
    private static final int DOUBLINGS_MAX = 5;

    /** The parts of a client that live in its session. */
    interface Listener {

        void onOpened();

        /** The session is about to move, and answers of its last node no longer count. */
        SessionCall.ResumeSession onMoving(long epoch);

        /** The session has moved. */
        void onResumed();

        /** The heartbeat was sent at {@code sentNs}. With {@code isAfterGap}, earlier answers were lost. */
        void onStatus(Answer.Status status, long sentNs, boolean isAfterGap);

        /** Comes before the rest of the status, and also from a node that is leaving. */
        void onQuiet(List<Answer.Quiet> times);

        /** A node has answered, but cannot give leases, or not in time. */
        void onClusterFault();

        /** This state has nothing of the session any more. */
        void onLost(StateName state, String why);

        void onLeft(String why);
    }

    final Clusters clusters = new Clusters();
    final KnownStates known = new KnownStates(clusters);

    private final Loop loop;
    private final SessionWish wish;
    private final List<String> servers;
    private final Listener listener;
    private final CompletableFuture<Void> firstSession = new CompletableFuture<>();
    private final Map<Integer, String> obstacles = new ConcurrentSkipListMap<>();
    private volatile Session session;
    private volatile boolean isServing;
    private Heartbeats heartbeats;
    private Exchange opening;
    private CompletableFuture<Void> closingAtExit = CompletableFuture.completedFuture(null);
    private int server;
    private int failedOpenings;

    /** The attempts since the last session that have cost a node a handshake, or have found it full. */
    private int burdensomeOpenings;

    private int denials;
    private boolean lacksQuorum;
    private long lastStatus;
    private boolean isAfterGap;
    private boolean isClosed;

    Attachment(final Loop loop, final SessionWish wish, final Listener listener) {
        this.loop = loop;
        this.wish = wish;
        this.listener = listener;
        servers = loop.transport.servers();
    }

    /** Null while there is none. */
    Session session() {
        return session;
    }

    /** Safe from any thread, as are the next two methods. */
    boolean isServing() {
        return isServing;
    }

    /** Fails if all servers deny this client before it has had a session. */
    CompletableFuture<Void> firstSession() {
        return firstSession;
    }

    /** Why no node serves. */
    String obstacles() {
        return "no server serves this client"
                + obstacles.values().stream().map(each -> "; " + each).collect(Collectors.joining());
    }

    /** Why a lease has not been renewed. */
    String whyUnleased() {
        return obstacles.isEmpty() ? "this process has paused, or the cluster could not renew it" : obstacles();
    }

    Answer.NotDone refusal() {
        return new Answer.NotDone(lacksQuorum ? Reason.NOT_QUORATE : Reason.NOT_READY, obstacles());
    }

    void open() {
        if (isClosed) {
            return;
        }
        final Transport.Line line = loop.transport.lineTo(server);
        final Call call = new SessionCall.OpenSession(
                Call.VERSION, wish.name(), wish.timeout().toMillis());
        // A session on an outdated node holds nothing, and runs out by itself.
        opening = new Exchange(
                loop,
                line,
                List.of(call),
                OPENED_WITHIN.multipliedBy(backoff()),
                response -> onOpening(line, OutdatedNodes.refuse(response)));
    }

    private int backoff() {
        return Math.min(BACKOFF_MAX, 1 + failedOpenings / servers.size());
    }

    /** The answer to a single call; null if there is none. */
    static Answer answerOf(final Response response) {
        return response instanceof Answered answered ? answered.answers().get(0) : null;
    }

    static boolean is(final Response response, final Failure failure) {
        return response instanceof Failed failed && failed.failure() == failure;
    }

    static String explain(final Response response) {
        if (response instanceof Failed failed) {
            return failed.explanation();
        }
        if (answerOf(response) instanceof Answer.Checked checked) {
            if (Boolean.TRUE.equals(checked.full())) {
                return "it has no room for another client";
            }
            return "it does not serve "
                    + Stream.concat(checked.absent().stream(), checked.unserved().stream())
                            .toList();
        }
        return answerOf(response) instanceof Answer.NotDone notDone ? notDone.explanation() : SESSION_UNKNOWN;
    }

    private void onOpening(final Transport.Line line, final Response response) {
        if (answerOf(response) instanceof Answer.SessionOpened opened) {
            Loop.LOG.info("Attached to node {} at {}", opened.node(), servers.get(server));
            clusters.onAnswer(opened);
            session =
                    new Session(loop, server, line, opened, () -> Optional.ofNullable(isServing ? session.line : null));
            heartbeats = new Heartbeats(loop, this, session);
            lastStatus = 0;
            failedOpenings = 0;
            burdensomeOpenings = 0;
            setServing(true);
            heartbeats.start();
            listener.onOpened();
            firstSession.complete(null);
            return;
        }
        line.abandon();
        denials = is(response, Failure.DENIED) || is(response, Failure.MALFORMED) ? denials + 1 : 0;
        onRefusal(server, response);
        server = (server + 1) % servers.size();
        if (denials >= servers.size() * loop.transport.nodesOfAServerMax()) {
            firstSession.completeExceptionally(new IllegalStateException(obstacles()));
        }
        if (++failedOpenings == servers.size() && !isClosed && !firstSession.isCompletedExceptionally()) {
            Loop.LOG.warn("Still trying, because {}", obstacles());
        }
        if (line.hasConnected()
                || (answerOf(response) instanceof Answer.NotDone notDone && notDone.reason() == Reason.FULL)) {
            burdensomeOpenings++;
        }
        loop.after(failedOpenings % servers.size() == 0 ? pauseAfterRound() : Duration.ZERO, this::open);
    }

    /** Clients that all come back at once must leave the nodes time for those that they have admitted. */
    private Duration pauseAfterRound() {
        final int rounds = burdensomeOpenings / servers.size();
        if (rounds < 2) {
            return PAUSE.multipliedBy(backoff());
        }
        final Duration least = PAUSE.multipliedBy(1L << Math.min(DOUBLINGS_MAX, rounds));
        return least.plus(loop.transport.jitter(least));
    }

    /** A call to this state was refused for the moment, or is not answered. */
    void onHindered(final StateName state) {
        if (session != null) {
            heartbeats.onHindered(state);
        }
    }

    // Called by the heartbeats.

    void setServing(final boolean isServingNow) {
        isServing = isServingNow;
        if (isServing) {
            lacksQuorum = false;
            obstacles.clear();
        }
    }

    void onObstacle(final int ofServer, final String why) {
        obstacles.put(ofServer, servers.get(ofServer) + ": " + why);
    }

    void onRefusal(final int ofServer, final Response response) {
        lacksQuorum |= answerOf(response) instanceof Answer.NotDone notDone && notDone.reason() == Reason.NOT_QUORATE;
        onObstacle(ofServer, explain(response));
    }

    void onClusterFault() {
        listener.onClusterFault();
    }

    void onQuiet(final Answer.Status status) {
        isAfterGap = status.number() != lastStatus + 1;
        lastStatus = status.number();
        listener.onQuiet(status.quiet());
    }

    void onStatus(final Answer.Status status, final long sentNs) {
        Optional.ofNullable(session).ifPresent(present -> present.wakeConsumers(status));
        if (Boolean.TRUE.equals(status.overloaded())) {
            listener.onClusterFault();
        }
        listener.onStatus(status, sentNs, isAfterGap);
    }

    void onLost(final StateName state) {
        session.onLost(state);
        listener.onLost(state, state + " has begun anew, or has ended the session because no node attended it");
    }

    SessionCall.ResumeSession resumption(final long epoch) {
        return listener.onMoving(epoch);
    }

    void onPlaced(final Answer.SessionOpened opened) {
        clusters.onAnswer(opened);
        lastStatus = 0;
        setServing(true);
        listener.onResumed();
    }

    /** Leaves the session, and waits for no answer of its node. */
    void giveUp(final String why) {
        Loop.LOG.warn("Leaving {}, and losing all locks and ephemeral entries: {}", servers.get(session.server), why);
        obstacles.putIfAbsent(session.server, servers.get(session.server) + ": " + why);
        server = (session.server + 1) % servers.size();
        final Session left = leave(why);
        left.leave();
        open();
        left.giveUp(why);
        left.limitWaitForUsers();
    }

    /** Returns the session that the client had, which has yet to be closed. */
    private Session leave(final String why) {
        final Session left = session;
        heartbeats.stop();
        session = null;
        isServing = false;
        listener.onLeft(why);
        return left;
    }

    /**
     * Ends the session, and completes when a node has been told. The next one is opened a moment later, when a JVM
     * without other hooks has ended, so that it is granted no lock in vain.
     */
    CompletableFuture<Void> leaveAtExit() {
        final Session last = leave("the JVM is exiting");
        last.leaveForGood();
        closingAtExit = last.closed;
        return last.closed.thenRun(() -> loop.after(PAUSE.multipliedBy(3), this::open));
    }

    /** Completes when the node has been told, which waits for the holders of locks. */
    CompletableFuture<Void> close() {
        isClosed = true;
        final Session last = session;
        if (last == null) {
            opening.giveUp(TotemicClient.CLOSED);
            return closingAtExit;
        }
        leave(TotemicClient.CLOSED).leaveForGood();
        return last.closed;
    }
}
