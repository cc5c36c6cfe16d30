/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.client.wire.Answer;
import io.totemic.client.wire.Call;
import io.totemic.client.wire.Transport;
import io.totemic.client.wire.Transport.Answered;
import io.totemic.client.wire.Transport.Failed;
import io.totemic.client.wire.Transport.Failure;
import io.totemic.client.wire.Transport.Response;
import io.totemic.map.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

/**
 * Keeps a client attached to a node that serves: opens a session, sends its heartbeats, and moves to the next server
 * when the node fails, leaves, has lost quorum or has a blocked replica. No lock depends on these decisions, only on
 * its lease. Part of the loop.
 */
final class Attachment {
    /** How long the node may hold back the answer to a heartbeat. It answers earlier to renew a lease. */
    private static final Duration HEARTBEAT_WAIT = Duration.ofSeconds(1);

    /** What the network and a busy node may add to the time of a call. */
    static final Duration GRACE = Duration.ofMillis(1_500);

    static final Duration PAUSE = Duration.ofMillis(100);

    static final String SESSION_UNKNOWN =
            "the node has ended the session, or a load balancer has sent the call to another node";

    private static final Duration OPENED_WITHIN = Duration.ofSeconds(2);
    private static final int BACKOFF_MAX = 5;

    /** The parts of a client that live in its session. */
    interface Listener {
        void onOpened();

        /** The heartbeat was sent at {@code sentNs}. With {@code isAfterGap}, earlier answers were lost. */
        void onStatus(Answer.Status status, long sentNs, boolean isAfterGap);

        /** Comes before the rest of the status, and also from a node that is leaving. */
        void onQuiet(List<Answer.Quiet> times);

        void onLeft();
    }

    private final Loop loop;
    private final List<String> servers;
    private final Listener listener;
    private final CompletableFuture<Void> firstSession = new CompletableFuture<>();
    private final Map<Integer, String> obstacles = new ConcurrentSkipListMap<>();
    private volatile Session session;
    private volatile boolean isServing;
    private Exchange heartbeat;
    private int server;
    private int failedOpenings;
    private int denials;
    private boolean lacksQuorum;
    private long troubledSinceNs;
    private long lastStatus;
    private boolean isClosed;

    Attachment(final Loop loop, final Listener listener) {
        this.loop = loop;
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

    /** Why there is no session. */
    String obstacles() {
        return "no server serves this client"
                + obstacles.values().stream().map(each -> "; " + each).collect(Collectors.joining());
    }

    Answer.NotDone refusal() {
        return new Answer.NotDone(lacksQuorum ? Reason.NOT_QUORATE : Reason.NOT_READY, obstacles());
    }

    void open() {
        open(loop.transport.lineTo(server), Call.VERSION);
    }

    private void open(final Transport.Line line, final Integer version) {
        if (isClosed) {
            return;
        }
        final List<Call> calls = List.of(new Call.OpenSession(version));
        heartbeat = new Exchange(loop, line, calls, OPENED_WITHIN.multipliedBy(backoff()), response -> {
            if (version != null && is(response, Failure.MALFORMED)) {
                // A node of version 1 does not know the field.
                open(line, null);
            } else {
                onOpening(line, response);
            }
        });
    }

    private int backoff() {
        return Math.min(BACKOFF_MAX, 1 + failedOpenings / servers.size());
    }

    private static Answer answerOf(final Response response) {
        return response instanceof Answered answered ? answered.answers().get(0) : null;
    }

    private static boolean is(final Response response, final Failure failure) {
        return response instanceof Failed failed && failed.failure() == failure;
    }

    private static String explain(final Response response) {
        if (response instanceof Failed failed) {
            return failed.explanation();
        }
        return answerOf(response) instanceof Answer.NotDone notDone ? notDone.explanation() : SESSION_UNKNOWN;
    }

    private void onOpening(final Transport.Line line, final Response response) {
        if (answerOf(response) instanceof Answer.SessionOpened opened) {
            Loop.LOG.info("Attached to node {} at {}", opened.node(), servers.get(server));
            session = new Session(loop, server, line, opened);
            isServing = true;
            lastStatus = 0;
            lacksQuorum = false;
            failedOpenings = 0;
            obstacles.clear();
            beat(session);
            listener.onOpened();
            firstSession.complete(null);
            return;
        }
        lacksQuorum |= answerOf(response) instanceof Answer.NotDone notDone && notDone.reason() == Reason.NOT_QUORATE;
        denials = is(response, Failure.DENIED) || is(response, Failure.MALFORMED) ? denials + 1 : 0;
        skipServer(explain(response));
        if (denials >= servers.size() * loop.transport.nodesOfAServerMax()) {
            firstSession.completeExceptionally(new IllegalStateException(obstacles()));
        }
        if (++failedOpenings == servers.size() && !isClosed && !firstSession.isCompletedExceptionally()) {
            Loop.LOG.warn("Still trying, because {}", obstacles());
        }
        loop.after(failedOpenings % servers.size() == 0 ? PAUSE.multipliedBy(backoff()) : Duration.ZERO, this::open);
    }

    private void skipServer(final String why) {
        obstacles.put(server, servers.get(server) + ": " + why);
        server = (server + 1) % servers.size();
    }

    private void beat(final Session of) {
        if (of.equals(session)) {
            final Duration wait = isServing ? HEARTBEAT_WAIT : Duration.ZERO;
            final long sentNs = loop.nowNs();
            heartbeat = new Exchange(
                    loop, of.line, List.of(new Call.Heartbeat(of.id, wait.toMillis())), wait.plus(GRACE), response -> {
                        if (of.equals(session)) {
                            onHeartbeat(of, response, sentNs);
                        }
                    });
        }
    }

    private void onHeartbeat(final Session of, final Response response, final long sentNs) {
        if (answerOf(response) instanceof Answer.Status status) {
            final boolean wasAfterGap = status.number() != lastStatus + 1;
            lastStatus = status.number();
            listener.onQuiet(status.quiet());
            if (status.leaving()) {
                move("the node is leaving");
                return;
            }
            isServing |= status.serving();
            if (status.serving()) {
                beat(of);
            } else {
                onTrouble(of, "the node has no quorum, or a replica that does not respond");
            }
            if (of.equals(session)) {
                listener.onStatus(status, sentNs, wasAfterGap);
            }
        } else if (answerOf(response) instanceof Answer.SessionEnded || is(response, Failure.UNREACHABLE)) {
            move(explain(response));
            of.giveUp(explain(response));
        } else {

            onTrouble(of, explain(response));
        }
    }

    /** The first failure never costs the session, because it may be this process that has paused. */
    private void onTrouble(final Session of, final String why) {
        troubledSinceNs = isServing ? loop.nowNs() : troubledSinceNs;
        isServing = false;
        if (loop.nowNs() - troubledSinceNs < GRACE.toNanos()) {
            loop.after(PAUSE, () -> beat(of));
        } else {
            move(why);
            of.giveUp(why);
        }
    }

    private void move(final String why) {
        Loop.LOG.warn("Leaving {}, and losing all locks and ephemeral entries: {}", servers.get(server), why);
        leave();
        skipServer(why);
        open();
    }

    private void leave() {
        final Session left = session;
        session = null;
        isServing = false;
        listener.onLeft();
        left.leave();
    }

    /** Completes when the node has been told, which waits for the holders of locks. */
    CompletableFuture<Void> close() {
        isClosed = true;
        final Session last = session;
        if (last == null) {
            heartbeat.giveUp(TotemicClient.CLOSED);
            return CompletableFuture.completedFuture(null);
        }
        leave();
        return last.closed;
    }
}
