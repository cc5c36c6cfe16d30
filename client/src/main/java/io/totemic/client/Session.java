/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.client.wire.Answer;
import io.totemic.client.wire.Call;
import io.totemic.client.wire.Transport;
import io.totemic.client.wire.Transport.Response;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A client's session with one node. After the client has left it, the session is closed as soon as no lock of it is in
 * use: closing passes its locks on at once. Part of the loop.
 */
final class Session {
    private static final Duration CLOSED_WITHIN = Duration.ofSeconds(2);

    private static final int EXCHANGES_MAX = 8;

    final String id;

    /** What calls to queues and topics name as their session; null if the node would refuse that field. */
    final String idForWrites;

    final int version;
    final int server;
    final Transport.Line line;
    final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final Loop loop;
    private final List<Exchange> exchanges = new ArrayList<>();
    private int users;
    private boolean isLeft;
    private boolean isClosing;

    Session(final Loop loop, final int server, final Transport.Line line, final Answer.SessionOpened opened) {
        this.loop = loop;
        this.server = server;
        this.line = line;
        id = opened.session();
        version = Objects.requireNonNullElse(opened.version(), 1);
        idForWrites = version >= 2 ? id : null;
    }

    void send(final List<Call> calls, final Duration timeout, final Consumer<Response> onResponse) {
        exchanges.add(new Exchange(loop, line, calls, timeout, response -> {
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

    /** Whether so few batches are under way that one more may have a connection. */
    boolean hasRoom() {
        return exchanges.size() < EXCHANGES_MAX;
    }

    void leave() {
        isLeft = true;
        closeIfUnused();
    }

    /** Waits for no answer of the node any longer. */
    void giveUp(final String why) {
        List.copyOf(exchanges).forEach(exchange -> exchange.giveUp(why));
    }

    private void closeIfUnused() {
        if (isLeft && !isClosing && users == 0 && exchanges.isEmpty()) {
            isClosing = true;
            send(List.of(new Call.CloseSession(id)), CLOSED_WITHIN, response -> closed.complete(null));
        }
    }
}
