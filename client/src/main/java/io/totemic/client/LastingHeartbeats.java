/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.client.wire.Answer;
import io.totemic.client.wire.Call;
import io.totemic.client.wire.StateName;
import io.totemic.client.wire.Transport;
import io.totemic.client.wire.Transport.Response;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.ObjLongConsumer;

/**
 * The heartbeats of a session that outlives its node. Moving costs nothing, so the client looks for another node at the
 * first sign of trouble. No lock depends on these decisions, only on its lease. Source:
 * {@code docs/decisions/0132-sessions-belong-to-the-cluster.md}.
 *
 * <pre>
 * state      event                                          next state  effect
 * placed     heartbeat overdue or failed                    searching   ask the other nodes
 * placed     node not serving for longer than a new ring    searching   ask the other nodes
 * placed     a state has lost the session                   resuming    resume on the same node
 * placed     the scout has found a better node              resuming    resume there
 * placed     node leaving                                   searching   ask the other nodes
 * searching  heartbeat answered by a node that drains       searching   send the next heartbeat
 * searching  heartbeat answered by a node that stays        placed
 * searching  a node would take the session                  resuming    resume there
 * resuming   resumed                                        placed
 * resuming   failed or overdue                              searching
 * any        no serving node for the timeout                (over)      give the session up
 * any        the session has ended for good                 (over)      give the session up
 * </pre>
 */
final class LastingHeartbeats implements Heartbeats {

    /** Holders renew their leases twice as often, which leaves them more time for a move. */
    private static final Duration WAIT_OF_HOLDER = Duration.ofMillis(500);

    /** No other node could take over earlier, and the clients of a busy node must not all search at once. */
    private static final Duration OVERDUE_MIN = Duration.ofSeconds(1);

    private static final Duration SILENCES_APART = Duration.ofSeconds(15);
    private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(4);

    /** How long a node that still answers has for the calls that it had when the client moved. */
    private static final Duration LAST_ANSWERS = Duration.ofSeconds(1);

    /**
     * A change of the ring keeps all nodes from serving for a moment, so a search would only cost them a handshake for
     * each client. A client waits this part of its timeout, at most {@link #RING_CHANGE_MAX}, and up to half as long
     * again.
     */
    private static final int RING_CHANGES_IN_TIMEOUT = 10;

    private static final Duration RING_CHANGE_MAX = Duration.ofSeconds(1);

    private final Loop loop;
    private final Attachment attachment;
    private final Session session;
    private final Scout scout;

    /** The heartbeat or the resumption that is under way; null for none. */
    private Exchange exchange;

    private Search search;
    private Runnable cancelOverdue = () -> {};
    private Runnable cancelExpiry = () -> {};

    /** When to search, while the node answers that it does not serve. */
    private OptionalLong searchDueNs = OptionalLong.empty();

    /** The searches for a silent node that have followed each other closely, and when the last one began. */
    private int silences;

    private long silentAtNs;
    private long contactNs;
    private long roundTripNs;
    private long turn;
    private boolean isSilent;

    LastingHeartbeats(final Loop loop, final Attachment attachment, final Session session) {
        this.loop = loop;
        this.attachment = attachment;
        this.session = session;
        scout = new Scout(loop, session, (found, why) -> resume(found, why));
        contactNs = loop.nowNs();
    }

    @Override
    public void start() {
        awaitExpiry();
        scout.onPlaced();
        beat(usualWait());
    }

    @Override
    public void stop() {
        endTurn();
        endSearch();
        scout.stop();
        cancelExpiry.run();
    }

    @Override
    public void onHindered(final StateName state) {
        if (search == null && attachment.isServing()) {
            scout.onCallHindered(state);
        }
    }

    private void awaitExpiry() {
        cancelExpiry = loop.at(contactNs + session.timeout.toNanos(), () -> {
            if (loop.nowNs() - contactNs < session.timeout.toNanos()) {
                awaitExpiry();
            } else {
                attachment.giveUp("no node has served this client for " + session.timeout.toSeconds() + " s");
            }
        });
    }

    /** Nothing that was sent or planned so far counts any more. */
    private void endTurn() {
        turn++;
        cancelOverdue.run();
        if (exchange != null) {
            exchange.giveUp("it is no longer awaited");
        }
    }

    private void send(
            final Transport.Line line,
            final Call call,
            final Duration wait,
            final ObjLongConsumer<Response> onResponse) {
        endTurn();
        final long own = turn;
        final long sentNs = loop.nowNs();
        // A slow network must not look like a failed node.
        final long overdueNs =
                Math.min(Math.max(OVERDUE_MIN.toNanos(), 2 * roundTripNs), ANSWERED_WITHIN.toNanos() / 2);
        final Duration patience = wait.plusNanos(overduePlusNs());
        cancelOverdue = loop.after(patience.plusNanos(overdueNs), this::onOverdue);
        // Giving a heartbeat up closes its connection, and an overloaded node has no time for another handshake. The
        // search finds a way around a connection that is dead.
        final Duration limit = call instanceof Call.Heartbeat ? session.timeout : ANSWERED_WITHIN;
        exchange = new Exchange(loop, line, List.of(call), patience.plus(limit), response -> {
            if (turn == own) {
                cancelOverdue.run();
                if (response instanceof Transport.Answered) {
                    roundTripNs = Math.max(roundTripNs / 2, loop.nowNs() - sentNs - wait.toNanos());
                }
                onResponse.accept(response, sentNs);
            }
        });
    }

    /**
     * If one node after another is late, all are probably overloaded, and each move would add handshakes to that. So
     * the client waits longer each time, up to a third of its timeout more.
     */
    private long overduePlusNs() {
        silences = loop.nowNs() - silentAtNs > SILENCES_APART.toNanos() ? 0 : silences;
        return Math.min(session.timeout.toNanos() / 3, Math.max(0, silences - 1) * OVERDUE_MIN.toNanos());
    }

    private void onOverdue() {
        if (search == null) {
            silences++;
            silentAtNs = loop.nowNs();
        }
        search("it does not answer", true);
    }

    private Duration usualWait() {
        return session.hasUsers() ? WAIT_OF_HOLDER : WAIT;
    }

    private void beat(final Duration wait) {
        send(session.line, session.heartbeat(wait), wait, (response, sentNs) -> {
            final Answer answer = Attachment.answerOf(response);
            if (answer instanceof Answer.Status status) {
                onStatus(status, sentNs, wait);
            } else if (answer instanceof Answer.SessionEnded ended) {
                onEnded(ended);
            } else {
                onUnanswered(Attachment.explain(response));
            }
        });
    }

    private void onStatus(final Answer.Status status, final long sentNs, final Duration wait) {
        attachment.onQuiet(status);
        if (status.leaving()) {
            attachment.onClusterFault();
            search("the node is leaving", false);
            if (!Boolean.TRUE.equals(status.draining())) {
                attachment.setServing(false);
                return;
            }
        }
        if (status.serving()) {
            // The answer may have waited for the end of a pause.
            contactNs = sentNs + Math.min(loop.nowNs() - sentNs, wait.toNanos());
            if (!status.leaving()) {
                endSearch();
            }
            searchDueNs = OptionalLong.empty();
            attachment.setServing(true);
            beat(usualWait());
            if (search == null) {
                scout.onHindered(Objects.requireNonNullElse(status.unserved(), List.of()));
            }
        } else {
            attachment.onClusterFault();
            onNotServing(sentNs);
        }
        attachment.onStatus(status, sentNs);
        if (status.lost() != null && session.equals(attachment.session())) {
            status.lost().forEach(attachment::onLost);
            resume(new Search.Found(session.server, session.line), "");
        }
    }

    /**
     * The node answers the next heartbeat as soon as it serves again. If all clients kept asking instead, they would
     * burden the nodes most while the ring changes.
     */
    private void onNotServing(final long sentNs) {
        final String why = "the node has no quorum";
        final boolean isNews = searchDueNs.isEmpty();
        if (isNews) {
            final Duration patience =
                    Collections.min(List.of(RING_CHANGE_MAX, session.timeout.dividedBy(RING_CHANGES_IN_TIMEOUT)));
            searchDueNs = OptionalLong.of(loop.nowNs()
                    + patience.plus(loop.transport.jitter(patience.dividedBy(2)))
                            .toNanos());
        }
        attachment.setServing(false);
        final Duration untilSearch = Duration.ofNanos(searchDueNs.getAsLong() - loop.nowNs());
        if (search != null || untilSearch.toMillis() <= 0) {
            search(why, false);
        } else {
            attachment.onObstacle(session.server, why);
            scout.pause();
        }
        final Duration wait = search == null ? Collections.min(List.of(WAIT_OF_HOLDER, untilSearch)) : WAIT_OF_HOLDER;
        if (isNews || loop.nowNs() - sentNs >= Attachment.PAUSE.toNanos()) {
            beat(wait);
        } else {
            cancelOverdue = loop.after(Attachment.PAUSE, () -> beat(wait));
        }
    }

    private void onEnded(final Answer.SessionEnded ended) {
        if (ended.explanation() == null) {
            attachment.setServing(false);
            search("the node no longer has the session", false);
        } else {
            attachment.giveUp(ended.explanation());
        }
    }

    /** The node may still recover before another one is found. */
    private void onUnanswered(final String why) {
        attachment.setServing(false);
        search(why, true);
        // A balancer would pass one new connection after another to the nodes that are left, each with a handshake.
        // The search through the only server asks the client's own node too.
        if (loop.transport.servers().size() > 1) {
            cancelOverdue = loop.after(Attachment.PAUSE.multipliedBy(2), () -> beat(Duration.ZERO));
        }
    }

    private void search(final String why, final boolean isUnanswered) {
        if (search == null) {
            isSilent = isUnanswered;
            scout.pause();
            attachment.onObstacle(session.server, why);
            search = Search.forAnyNode(loop, attachment, session, found -> resume(found, why));
        }
    }

    private void endSearch() {
        if (search != null) {
            search.stop();
            search = null;
        }
    }

    /** {@code why} is empty if the session stays where it is. */
    private void resume(final Search.Found to, final String why) {
        final Duration patience = search != null && isSilent ? Duration.ZERO : LAST_ANSWERS;
        endSearch();
        scout.pause();
        attachment.setServing(false);
        final long epoch = session.nextEpoch(patience, "the client has moved to another node");
        send(to.line(), attachment.resumption(epoch), Duration.ZERO, (response, sentNs) -> {
            final Answer answer = Attachment.answerOf(response);
            if (answer instanceof Answer.SessionOpened opened) {
                onResumed(to, opened, why);
                return;
            }
            to.line().abandon();
            attachment.onObstacle(to.server(), Attachment.explain(response));
            if (answer instanceof Answer.SessionEnded ended && ended.explanation() != null) {
                attachment.giveUp(ended.explanation());
            } else {
                cancelOverdue = loop.after(Attachment.PAUSE, () -> search(Attachment.explain(response), true));
            }
        });
    }

    private void onResumed(final Search.Found at, final Answer.SessionOpened opened, final String why) {
        if (opened.node() != session.node) {
            Loop.LOG.info(
                    "Moved from node {} to node {} at {}: {}",
                    session.node,
                    opened.node(),
                    loop.transport.servers().get(at.server()),
                    why);
        }
        if (!at.line().equals(session.line)) {
            session.line.abandon();
        }
        endSearch();
        searchDueNs = OptionalLong.empty();
        session.onPlaced(at.server(), at.line(), opened);
        scout.onPlaced();
        // Only a heartbeat counts as contact. Otherwise a slow client could keep its locks by moving for ever.
        beat(Duration.ZERO);
        attachment.onPlaced();
    }
}
