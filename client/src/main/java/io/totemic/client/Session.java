/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.client.transport.Transport;
import io.totemic.client.transport.Transport.Response;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.ProtocolVersion;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.StateName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The session of a client, which moves from node to node. After the client has left it, the session is closed as soon
 * as no lock of it is in use: closing passes its locks on at once. Part of the loop.
 */
final class Session {

    private static final Duration CLOSED_WITHIN = Duration.ofSeconds(2);
    /** How long a client that closes waits for one node, before it tells the next one. */
    private static final Duration LAST_ANSWER_WITHIN = Duration.ofSeconds(1);

    private static final int EXCHANGES_MAX = 8;

    /** The way to a node that may take the closing of the session; empty while there is none. */
    interface Elsewhere {
        Optional<Transport.Line> line();
    }

    final OutdatedNodes outdated = new OutdatedNodes();
    final Duration timeout;
    final CompletableFuture<Void> closed = new CompletableFuture<>();

    /** The next five fields change with each move. */
    String id;

    ProtocolVersion version;
    volatile int server;
    long node;
    Transport.Line line;

    private final Loop loop;
    private final Elsewhere elsewhere;
    private final List<Exchange> exchanges = new ArrayList<>();

    /** The states of which it is a guest, each with a number that tells one attachment from a later one. */
    private final Map<StateName, Long> attached = new LinkedHashMap<>();

    /** What wakes each consumer that the node has, by its number. */
    private final Map<Long, Runnable> consumers = new TreeMap<>();

    private long epoch = 1;
    private long lastNumber;
    private int users;
    private long leftAtNs;
    private boolean isLeft;
    private boolean isClosing;
    private boolean hasWaitedEnough;
    private boolean isLastOfClient;

    Session(
            final Loop loop,
            final int server,
            final Transport.Line line,
            final Answer.SessionOpened opened,
            final Elsewhere elsewhere) {
        this.loop = loop;
        this.elsewhere = elsewhere;
        timeout = Duration.ofMillis(opened.timeoutMs());
        onPlaced(server, line, opened);
    }

    /** A node has opened or resumed the session. */
    void onPlaced(final int newServer, final Transport.Line newLine, final Answer.SessionOpened opened) {
        server = newServer;
        line = newLine;
        id = opened.session();
        node = opened.node();
        version = ProtocolVersion.sharedWith(opened.version()).orElseThrow();
        line.pinTo(node);
    }

    Call heartbeat(final Duration wait) {
        return new SessionCall.Heartbeat(id, wait.toMillis(), List.copyOf(consumers.keySet()));
    }

    /** {@code onNews} runs whenever a heartbeat says that this consumer should ask. */
    void addConsumer(final long number, final Runnable onNews) {
        consumers.put(number, onNews);
    }

    void removeConsumer(final long number) {
        consumers.remove(number);
    }

    void wakeConsumers(final Answer.Status status) {
        Objects.requireNonNullElse(status.consumers(), List.<Long>of()).stream()
                .map(consumers::get)
                .filter(Objects::nonNull)
                .toList()
                .forEach(Runnable::run);
    }

    long epoch() {
        return epoch;
    }

    /** Begins a move. What the last node has not answered within {@code patience} is repeated on the next one. */
    long nextEpoch(final Duration patience, final String why) {
        final List<Exchange> open = List.copyOf(exchanges);
        loop.after(patience, () -> open.forEach(exchange -> exchange.giveUp(why)));
        return ++epoch;
    }

    /** The number for a write, which is greater than all before it. */
    long nextNumber() {
        return ++lastNumber;
    }

    /** What stands for the present attachment to this state; 0 if there is none. */
    long attachmentTo(final StateName state) {
        return attached.getOrDefault(state, 0L);
    }

    void onAttached(final StateName state) {
        attached.computeIfAbsent(state, absent -> nextNumber());
    }

    void onLost(final StateName state) {
        attached.remove(state);
    }

    List<StateName> states() {
        return List.copyOf(attached.keySet());
    }

    void send(final List<Call> calls, final Duration limit, final Consumer<Response> onResponse) {
        exchanges.add(new Exchange(loop, line, calls, limit, response -> {
            exchanges.removeIf(Exchange::isOver);
            onResponse.accept(response);
            closeIfUnused();
        }));
    }

    /** The application has been granted a lock. */
    void addUser() {
        users++;
    }

    void removeUser() {
        users--;
        closeIfUnused();
    }

    /** Whether the application holds a lock of this session. */
    boolean hasUsers() {
        return users > 0;
    }

    /** Whether so few batches are under way that one more may have a connection. */
    boolean hasRoom() {
        return exchanges.size() < EXCHANGES_MAX;
    }

    void leave() {
        isLeft = true;
        leftAtNs = loop.nowNs();
        closeIfUnused();
    }

    /** The client closes, so no later session can take the closing of this one to another node. */
    void leaveForGood() {
        isLastOfClient = !attached.isEmpty();
        if (isLastOfClient) {
            loop.after(LAST_ANSWER_WITHIN, () -> giveUp(TotemicClient.CLOSED));
        }
        leave();
    }

    /** Waits for no answer of the node any longer. */
    void giveUp(final String why) {
        List.copyOf(exchanges).forEach(exchange -> exchange.giveUp(why));
    }

    /**
     * Waits for the holders of locks only for half of the timeout, which is about the time to stop that a client has
     * when it is cut off. A holder may itself be waiting for a call over the same slow network.
     */
    void limitWaitForUsers() {
        loop.after(timeout.dividedBy(2), () -> {
            hasWaitedEnough = true;
            closeIfUnused();
        });
    }

    private void closeIfUnused() {
        if (isLeft && !isClosing && (users == 0 || hasWaitedEnough) && exchanges.isEmpty()) {
            isClosing = true;
            if (isLastOfClient) {
                closeOnAnyNode(line, 0, 0);
            } else {
                close(line);
            }
        }
    }

    /** Any node can close the session, until that has run out anyway. */
    private void close(final Transport.Line through) {
        final Call call = new SessionCall.CloseSession(id, states());
        final var _ = new Exchange(loop, through, List.of(call), CLOSED_WITHIN, response -> {
            line.abandon();
            closed.complete(null);
            if (!(Attachment.answerOf(response) instanceof Answer.Done)) {
                closeLater();
            }
        });
    }

    /** Asks the servers in turn, until one has closed the session, none can be reached, or the client gives up. */
    private void closeOnAnyNode(final Transport.Line through, final int attempts, final int unreachable) {
        final int servers = loop.transport.servers().size();
        final List<Call> call = List.of(new SessionCall.CloseSession(id, states()));
        final var _ = new Exchange(loop, through, call, LAST_ANSWER_WITHIN, response -> {
            through.abandon();
            final boolean isHopeless = Attachment.is(response, Transport.Failure.UNREACHABLE)
                    || Attachment.is(response, Transport.Failure.DENIED);
            final int inVain = isHopeless ? unreachable + 1 : 0;
            if (Attachment.answerOf(response) instanceof Answer.Done
                    || inVain >= servers * loop.transport.nodesOfAServerMax()
                    || loop.nowNs() - leftAtNs >= TotemicClient.CLOSED_WITHIN.toNanos()) {
                closed.complete(null);
            } else {
                final int next = (server + attempts + 1) % servers;
                loop.after(Attachment.PAUSE, () -> closeOnAnyNode(loop.transport.lineTo(next), attempts + 1, inVain));
            }
        });
    }

    private void closeLater() {
        if (loop.nowNs() - leftAtNs < timeout.toNanos() && !attached.isEmpty()) {
            loop.after(
                    Attachment.PAUSE.multipliedBy(2),
                    () -> elsewhere.line().ifPresentOrElse(this::close, this::closeLater));
        }
    }
}
