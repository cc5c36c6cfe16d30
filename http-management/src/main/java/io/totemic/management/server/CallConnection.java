/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.server;

import io.totemic.log.NodeLoggers;
import io.totemic.management.socket.Duplex;
import io.totemic.management.socket.SocketLoop;
import java.io.EOFException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.DateTime;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.model.SslSessionInfo;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;

/**
 * Serves a connection while it brings nothing but calls of clients in their usual form. That needs no stream, so such a
 * connection costs little memory, and its calls little time. The first other request hands the connection over to Pekko
 * for good. Part of the loop.
 *
 * <pre>
 * state      event                                 next state
 * head       a usual head is whole                 body
 * head       any other request begins              (handed over)
 * head       no request in time, the server stops  (ended)
 * body       the body is whole, or comes too late  answering
 * answering  the response is sent                  head, or (ended) if it was the last
 * </pre>
 */
final class CallConnection {
    private static final Logger LOG = NodeLoggers.get("totemic.MAIN");

    /** What all connections of a port share. */
    record Shared(SocketLoop loop, CallHandler calls, Duration patience, PekkoConnections pekko) {}

    private final Shared shared;
    private final Duplex duplex;
    private final ConnectionRoom room;
    private final RemoteAddress client;

    /** What has come of the next request. */
    private ByteString received = ByteString.emptyByteString();

    /** The last request without its headers. Parsing its target is the dearest part, and that seldom changes. */
    private HttpRequest blank;

    private String blankTarget = "";

    /** Null unless a body is arriving. */
    private CallHandler.Arrival arrival;

    private int missingBytes;
    private boolean isAnswering;
    private boolean isLast;

    /** Null until Pekko has the connection. */
    private Runnable abortStream;

    CallConnection(final Shared shared, final Duplex duplex, final ConnectionRoom room, final RemoteAddress client) {
        this.shared = shared;
        this.duplex = duplex;
        this.room = room;
        this.client = client;
    }

    /** Waits for a request. */
    void awaitHead() {
        isAnswering = false;
        if (isLast) {
            duplex.end();
            return;
        }
        duplex.limitQuiet(Optional.empty());
        duplex.setDeadline(shared.patience, duplex::end);
        if (received.isEmpty()) {
            duplex.read(this::onHeadBytes);
        } else {
            shared.loop.execute(this::readHead);
        }
    }

    private void onHeadBytes(final ByteString bytes) {
        if (bytes.isEmpty()) {
            duplex.end();
        } else {
            received = received.concat(bytes);
            readHead();
        }
    }

    private void readHead() {
        if (room.isClosed()) {
            return;
        }
        received = CallHead.withoutEmptyLines(received);
        final CallHead head = CallHead.of(received, shared.calls.prefix());
        if (head instanceof CallHead.Usual usual) {
            onHead(usual);
        } else if (head == CallHead.Unusual.OTHER) {
            final ByteString first = received;
            keep(ByteString.emptyByteString());
            abortStream = shared.pekko.serve(duplex, room, client, first);
        } else {
            keep(received);
            duplex.read(this::onHeadBytes);
        }
    }

    private void keep(final ByteString bytes) {
        received = bytes.compact();
        if (!room.tryToHold(ConnectionRoom.Part.REQUEST, received.size())) {
            duplex.abort();
        }
    }

    private void onHead(final CallHead.Usual head) {
        room.onRequest();
        isAnswering = true;
        isLast |= head.isLast();
        missingBytes = head.bodyBytes();
        arrival = shared.calls.onHead(requestOf(head), missingBytes, room);
        duplex.setDeadline(CallHandler.BODY_WITHIN, () -> onBodyOver(new TimeoutException()));
        take(received.drop(head.headBytes()));
    }

    private HttpRequest requestOf(final CallHead.Usual head) {
        if (!head.target().equals(blankTarget)) {
            blankTarget = head.target();
            blank = HttpRequest.POST(blankTarget).addAttribute(AttributeKeys.remoteAddress, client);
            duplex.session()
                    .ifPresent(tls -> blank = blank.addAttribute(AttributeKeys.sslSession, SslSessionInfo.create(tls)));
        }
        HttpRequest request = blank;
        for (final String name : shared.calls.headers()) {
            final String value = head.headers().get(name);
            request = value == null ? request : request.addHeader(RawHeader.create(name, value));
        }
        return request;
    }

    private void take(final ByteString bytes) {
        final ByteString own = bytes.take(missingBytes);
        missingBytes -= own.size();
        arrival.add(own);
        keep(bytes.drop(own.size()));
        if (missingBytes == 0) {
            onBodyOver(null);
        } else {
            duplex.read(this::onBodyBytes);
        }
    }

    private void onBodyBytes(final ByteString bytes) {
        if (bytes.isEmpty()) {
            onBodyOver(new EOFException());
        } else if (arrival != null) {
            take(bytes);
        }
    }

    /** {@code failure} is null if the body is whole. */
    private void onBodyOver(final Exception failure) {
        final CallHandler.Arrival over = arrival;
        if (over == null) {
            return;
        }
        arrival = null;
        isLast |= failure != null;
        duplex.clearDeadline();
        over.answer(failure, shared.loop)
                .whenCompleteAsync(
                        (reply, fault) -> {
                            if (fault == null) {
                                send(reply);
                            } else {
                                LOG.error("The call of a client has failed", fault);
                                duplex.abort();
                            }
                        },
                        shared.loop);
    }

    private void send(final CallHandler.Reply reply) {
        duplex.limitQuiet(Optional.of(CallHandler.READS_WITHIN));
        duplex.write(render(reply.response()), () -> {
            reply.account().close();
            room.onResponse(false);
            awaitHead();
        });
    }

    private ByteString render(final HttpResponse response) {
        final HttpEntity.Strict body = (HttpEntity.Strict) response.entity();
        final StringBuilder head = new StringBuilder("HTTP/1.1 ")
                .append(response.status().intValue())
                .append(' ')
                .append(response.status().reason())
                .append("\r\nDate: ")
                .append(DateTime.now().toRfc1123DateTimeString())
                .append("\r\nContent-Type: ")
                .append(body.getContentType())
                .append("\r\nContent-Length: ")
                .append(body.getData().size());
        for (final HttpHeader header : response.getHeaders()) {
            if (header.isNot("connection")) {
                head.append("\r\n").append(header.name()).append(": ").append(header.value());
            }
        }
        head.append(isLast ? "\r\nConnection: close\r\n\r\n" : "\r\n\r\n");
        return ByteString.fromString(head.toString()).concat(body.getData());
    }

    /** Takes no further request, because the server stops. */
    void stop() {
        isLast = true;
        duplex.hurry();
        if (!isAnswering && abortStream == null) {
            duplex.end();
        }
    }

    /** The socket is closed. */
    void onClosed() {
        isLast = true;
        Optional.ofNullable(abortStream).ifPresent(Runnable::run);
    }
}
