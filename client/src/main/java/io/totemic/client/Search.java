/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.client.transport.Transport;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.SessionCall;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Asks the servers in turn until one would take a session. It does not wait for a silent server before it asks the
 * next. Asking changes nothing, so the client's node may still recover meanwhile. Part of the loop.
 */
final class Search {

    private static final Duration NEXT_AFTER = Duration.ofMillis(500);

    /** By then each lease is over, and a keeper that is only slow must not be flooded with handshakes. */
    private static final Duration URGENT_FOR = Duration.ofSeconds(5);

    private static final Duration NEXT_AFTER_URGENCY = Duration.ofSeconds(1);

    static final Duration ANSWERED_WITHIN = Duration.ofSeconds(4);

    /** A server that has accepted the connection is probably just busy, and further handshakes would not help. */
    private static final Duration REACHED_ANSWERS_WITHIN = Duration.ofMillis(1_500);

    private static final int OPEN_MAX = 8;

    /** One address may stand for three nodes. */
    private static final int ASKED_AT_ONCE_MIN = 3;

    /** After so long a node will do on which a state does not serve, and after twice as long one that lacks a state. */
    private static final Duration CHOOSY_FOR = Duration.ofSeconds(1);

    /** A line that is pinned to a node which would take the session. */
    record Found(int server, long node, Transport.Line line) {}

    private record Probe(int server, Transport.Line line, long sentNs) {}

    private final Loop loop;
    private final Attachment attachment;
    private final List<Call> question;
    private final Consumer<Found> onFound;
    private final long beganNs;
    private final long presentNode;
    private final OutdatedNodes outdated;
    private final Map<Probe, Exchange> open = new LinkedHashMap<>();

    /**
     * Lines through the only server whose nodes have answered, the oldest first. Asking there again needs no handshake,
     * whereas all clients of a cluster search at once while its ring changes.
     */
    private final Deque<Transport.Line> answered = new ArrayDeque<>();

    private Runnable cancelTimer = () -> {};
    private int server;
    private int asked;
    private boolean isStopped;

    private Search(final Loop loop, final Attachment attachment, final Session session, final Consumer<Found> onFound) {
        this.loop = loop;
        this.attachment = attachment;
        this.onFound = onFound;
        question = List.of(new SessionCall.CheckStates(session.states()));
        server = session.server;
        presentNode = session.node;
        outdated = session.outdated;
        beganNs = loop.nowNs();
    }

    static Search forAnyNode(
            final Loop loop, final Attachment attachment, final Session session, final Consumer<Found> onFound) {
        final Search search = new Search(loop, attachment, session, onFound);
        search.askNext();
        return search;
    }

    private boolean hasLasted(final Duration time) {
        return loop.nowNs() - beganNs >= time.toNanos();
    }

    private void askNext() {
        cancelTimer.run();
        final Duration pause =
                hasLasted(URGENT_FOR) ? NEXT_AFTER_URGENCY.plus(loop.transport.jitter(NEXT_AFTER_URGENCY)) : NEXT_AFTER;
        cancelTimer = loop.after(pause, this::askNext);
        if (open.size() < OPEN_MAX && open.keySet().stream().noneMatch(this::isPromising)) {
            server = (server + 1) % loop.transport.servers().size();
            asked++;
            final Probe probe = new Probe(server, nextLine(), loop.nowNs());
            open.put(
                    probe,
                    new Exchange(loop, probe.line, question, ANSWERED_WITHIN, response -> onResponse(probe, response)));
        }
    }

    /** The last line of each round is new, because the others may all lead to a node that is cut off from its ring. */
    private Transport.Line nextLine() {
        final boolean mayBeOld = asked > ASKED_AT_ONCE_MIN && asked % ASKED_AT_ONCE_MIN != 0 && !hasLasted(URGENT_FOR);
        return mayBeOld && !answered.isEmpty() ? answered.remove() : loop.transport.lineTo(server);
    }

    private void keep(final Transport.Line line) {
        answered.add(line);
        if (answered.size() == ASKED_AT_ONCE_MIN) {
            answered.remove().abandon();
        }
    }

    private void abandonAnswered() {
        answered.forEach(Transport.Line::abandon);
        answered.clear();
    }

    private boolean isPromising(final Probe probe) {
        return probe.line.hasConnected() && loop.nowNs() - probe.sentNs < REACHED_ANSWERS_WITHIN.toNanos();
    }

    private void onResponse(final Probe probe, final Transport.Response response) {
        open.remove(probe);
        final Answer answer = Attachment.answerOf(response);
        if (!isStopped && answer instanceof Answer.Checked checked && isGoodEnough(checked)) {
            probe.line.pinTo(checked.node());
            onFound.accept(new Found(probe.server, checked.node(), probe.line));
            return;
        }
        if (isStopped || hasLasted(URGENT_FOR)) {
            probe.line.abandon();
            abandonAnswered();
        } else if (answer != null && loop.transport.servers().size() == 1) {
            keep(probe.line);
        } else {
            probe.line.abandon();
        }
        if (isStopped) {
            return;
        }
        if (answer != null) {
            attachment.onClusterFault();
        }
        final boolean isOutdated =
                answer instanceof Answer.Checked checked && outdated.has(checked.node(), loop.nowNs());
        attachment.onRefusal(probe.server, isOutdated ? OutdatedNodes.REFUSAL : response);
        if (!hasLasted(URGENT_FOR)
                && asked % Math.max(ASKED_AT_ONCE_MIN, loop.transport.servers().size()) != 0) {
            askNext();
        }
    }

    private boolean isGoodEnough(final Answer.Checked node) {
        if (!node.hasRoomForOneFrom(presentNode) || outdated.has(node.node(), loop.nowNs())) {
            return false;
        }
        if (!node.absent().isEmpty()) {
            return hasLasted(CHOOSY_FOR.multipliedBy(2));
        }
        return node.unserved().isEmpty() || hasLasted(CHOOSY_FOR);
    }

    void stop() {
        isStopped = true;
        cancelTimer.run();
        abandonAnswered();
        List.copyOf(open.values()).forEach(exchange -> exchange.giveUp("a node was found"));
    }
}
