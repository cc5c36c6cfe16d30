/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.server;

import io.totemic.log.NodeLoggers;
import io.totemic.management.server.RequestReader.Broken;
import io.totemic.management.server.RequestReader.Bytes;
import io.totemic.management.server.RequestReader.Head;
import io.totemic.management.server.RequestReader.Piece;
import io.totemic.management.socket.Duplex;
import io.totemic.management.socket.Handshakes;
import io.totemic.protocol.Shown;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.scaladsl.settings.ServerSettings;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import scala.concurrent.duration.FiniteDuration;
import shaded.totemic.netty.channel.Channel;
import shaded.totemic.netty.handler.codec.http.HttpMethod;
import shaded.totemic.netty.handler.codec.http.HttpResponseEncoder;
import shaded.totemic.netty.handler.codec.http.HttpUtil;
import shaded.totemic.netty.handler.codec.http.HttpVersion;
import shaded.totemic.netty.handler.codec.http.TooLongHttpHeaderException;
import shaded.totemic.netty.handler.codec.http.TooLongHttpLineException;

/**
 * Serves the requests of one connection, one after the other. The calls of clients stay on the loop, and need no
 * stream. All other requests go to the routes, on Pekko's dispatcher. Part of the loop.
 *
 * <pre>
 * state      event                                 next state
 * head       a head is whole                       answering
 * head       no request in time, the server stops  (ended)
 * answering  the response is sent                  head, or (ended) if it was the last
 * </pre>
 */
final class Connection implements Duplex.Payer {
    private static final Logger LOG = NodeLoggers.get("totemic.MAIN");
    private static final int REASON_CHARS_MAX = 200;

    /** What a request to the routes takes until it is answered: its headers, and a short response or a stream. */
    private static final int ROUTED_BYTES = 16 * 1024;

    private final Port.Shared shared;
    private final ServerSettings settings;
    private final ConnectionRoom room;
    private final Runnable onClosed;
    private final PekkoRequests requests;
    private final RequestReader reader;
    private final ResponseWriter writer;
    final Duplex duplex;

    /** Null between requests. */
    private Exchange exchange;

    private boolean isLast;

    Connection(
            final Port.Shared shared,
            final ServerSettings settings,
            final Channel channel,
            final Optional<Handshakes> handshakes,
            final ConnectionRoom room,
            final Runnable onClosed) {
        this.shared = shared;
        this.settings = settings;
        this.room = room;
        this.onClosed = onClosed;
        requests = new PekkoRequests(settings, (InetSocketAddress) channel.remoteAddress());
        reader = new RequestReader(this::review);
        duplex = new Duplex(shared.loop(), channel, handshakes, this, reader);
        channel.pipeline().addLast(new HttpResponseEncoder());
        writer = new ResponseWriter(shared.system(), shared.loop(), duplex);
    }

    private void review() {
        duplex.review();
    }

    /** Waits for a request. */
    void awaitHead() {
        exchange = null;
        if (isLast || !duplex.isOpen()) {
            duplex.end();
            return;
        }
        duplex.limitQuiet(Optional.empty());
        // For the whole head. A limit on silence would let senders of a byte now and then stay for ever.
        duplex.setDeadline(shared.patience(), duplex::end);
        reader.read(this::onHead);
    }

    private void onHead(final Piece piece) {
        if (!duplex.isOpen() || room.isClosed()) {
            return;
        }
        switch (piece) {
            case Head head -> serve(head);
            case Broken(EOFException _) -> duplex.end();
            case Broken(TooLongHttpHeaderException _) -> duplex.abort();
            case Broken(TooLongHttpLineException _) -> refuse(StatusCodes.URI_TOO_LONG, "the first line is too long");
            case Broken(Throwable cause) -> refuse(StatusCodes.BAD_REQUEST, "this is not HTTP: " + cause.getMessage());
            case Bytes _ -> throw new IllegalStateException("the body of the last request has not been read");
        }
    }

    private void serve(final Head head) {
        final HttpRequest blank;
        try {
            blank = requests.blankOf(head.request(), duplex.session());
        } catch (final PekkoRequests.RefusedException refused) {
            refuse(refused.status, refused.getMessage());
            return;
        }
        room.onRequest();
        isLast |= !HttpUtil.isKeepAlive(head.request());
        if (shared.clients().serves(blank)) {
            final Call call = new Call(head, blank);
            exchange = call;
            call.begin();
        } else if (room.tryToHold(ConnectionRoom.Part.REQUEST, ROUTED_BYTES)) {
            final Routed routed = new Routed(head);
            exchange = routed;
            routed.begin(head, blank);
        } else {
            duplex.abort();
        }
    }

    private void refuse(final StatusCode status, final String sentence) {
        isLast = true;
        send(problem(status, Shown.beginning(sentence, REASON_CHARS_MAX)), ResponseWriter.Form.USUAL, () -> {});
    }

    private HttpResponse problem(final StatusCode status, final String sentence) {
        return shared.problems().apply(status, sentence);
    }

    private void send(final HttpResponse response, final ResponseWriter.Form form, final Runnable then) {
        isLast |= response.entity().getContentLengthOption().isEmpty()
                || response.getHeader("connection")
                        .filter(header -> header.value().equalsIgnoreCase("close"))
                        .isPresent();
        duplex.clearDeadline();
        duplex.limitQuiet(
                response.entity() instanceof HttpEntity.Strict
                        ? Optional.of(CallHandler.READS_WITHIN)
                        : finite(settings.timeouts().idleTimeout()));
        try {
            writer.write(response, form, isLast, () -> {
                then.run();
                awaitHead();
            });
        } catch (final IllegalArgumentException illegalHeader) {
            LOG.error("A response of HTTP cannot be sent", illegalHeader);
            duplex.abort();
            writer.discard(response);
            then.run();
        }
    }

    private static Optional<Duration> finite(final scala.concurrent.duration.Duration time) {
        return time instanceof FiniteDuration finite && finite.toNanos() > 0
                ? Optional.of(Duration.ofNanos(finite.toNanos()))
                : Optional.empty();
    }

    /** Takes no further request, because the server stops. */
    void stop() {
        isLast = true;
        duplex.hurry();
        if (exchange == null) {
            duplex.end();
        }
    }

    @Override
    public boolean tryToHold(final long bytes) {
        return room.tryToHold(ConnectionRoom.Part.BUFFERS, bytes);
    }

    @Override
    public void onClosed() {
        room.close();
        reader.cancel();
        writer.onClosed();
        if (exchange != null) {
            exchange.giveUpBody(new EOFException("the connection is closed"));
        }
        onClosed.run();
    }

    /** One request, from its head to its response. */
    private abstract class Exchange {
        final ResponseWriter.Form form;
        final long announcedBytes;

        /** Whether the client sends its body only when it is asked to. */
        boolean awaitsInvitation;

        boolean isBodyOver;

        Exchange(final Head head) {
            form = new ResponseWriter.Form(
                    head.request().protocolVersion().equals(HttpVersion.HTTP_1_0),
                    !head.request().method().equals(HttpMethod.HEAD));
            announcedBytes = PekkoRequests.lengthOf(head.request());
            awaitsInvitation = announcedBytes != 0 && HttpUtil.is100ContinueExpected(head.request());
        }

        final void readBody() {
            if (awaitsInvitation) {
                awaitsInvitation = false;
                writer.invite();
            }
            reader.read(piece -> {
                if (piece instanceof Bytes(ByteString bytes, boolean isEnd)) {
                    isBodyOver = isEnd;
                    onBytes(bytes);
                } else {
                    giveUpBody(((Broken) piece).cause());
                }
            });
        }

        /** The next request cannot be found without the end of this body, so this one is the last. */
        final void giveUpBody(final Throwable why) {
            if (!isBodyOver) {
                isBodyOver = true;
                isLast = true;
                reader.cancel();
                onBodyLost(why);
            }
        }

        abstract void onBytes(ByteString bytes);

        abstract void onBodyLost(Throwable why);
    }

    /** The call of a client. */
    private final class Call extends Exchange {
        private final CallHandler.Arrival arrival;
        private long bodyBytes;

        private Call(final Head head, final HttpRequest blank) {
            super(head);
            final CallHandler calls = shared.clients();
            arrival = calls.onHead(
                    PekkoRequests.withRawHeaders(blank, head.request().headers(), calls.headers()),
                    announcedBytes,
                    room);
        }

        private void begin() {
            // A client that asks before it sends its body is listening already. Many others listen only afterwards.
            if (arrival.isRefused() && (awaitsInvitation || announcedBytes > CallHandler.DROPPED_BYTES_MAX)) {
                giveUpBody(new IOException("the body is not wanted"));
            } else {
                duplex.setDeadline(CallHandler.BODY_WITHIN, () -> giveUpBody(new TimeoutException()));
                readBody();
            }
        }

        @Override
        void onBytes(final ByteString bytes) {
            arrival.add(bytes);
            bodyBytes += bytes.size();
            if (isBodyOver) {
                answer(null);
            } else if (bodyBytes > CallHandler.DROPPED_BYTES_MAX) {
                giveUpBody(new IOException("the body does not end"));
            } else {
                readBody();
            }
        }

        @Override
        void onBodyLost(final Throwable why) {
            answer(why);
        }

        private void answer(final Throwable failure) {
            duplex.clearDeadline();
            final var _ = arrival.answer(failure, shared.loop()).whenCompleteAsync(this::onReply, shared.loop());
        }

        private void onReply(final CallHandler.Reply reply, final Throwable fault) {
            if (fault == null) {
                send(reply.response(), form, () -> {
                    reply.account().close();
                    room.onResponse(false);
                });
            } else {
                LOG.error("The call of a client has failed", fault);
                duplex.abort();
            }
        }
    }

    /** A request to the routes. Its body comes only as fast as the route takes it. */
    private final class Routed extends Exchange {
        /** Null unless the route waits for bytes. */
        private CompletableFuture<Optional<ByteString>> wanted;

        /** Null unless the body is lost. */
        private Throwable loss;

        private boolean isAnswered;

        private Routed(final Head head) {
            super(head);
        }

        private void begin(final Head head, final HttpRequest blank) {
            duplex.clearDeadline();
            finite(settings.timeouts().requestTimeout())
                    .ifPresent(time -> duplex.setDeadline(
                            time,
                            () -> onResponse(
                                    problem(StatusCodes.SERVICE_UNAVAILABLE, "the node has not answered in time"))));
            if (announcedBytes == 0) {
                readBody();
            }
            final var _ = CompletableFuture.supplyAsync(
                            () -> requests.whole(blank, head.request(), body()),
                            shared.system().executionContext())
                    .thenCompose(shared.routes())
                    .exceptionally(fault -> {
                        LOG.error("A request of HTTP has failed", fault);
                        return problem(
                                StatusCodes.INTERNAL_SERVER_ERROR, "the request failed; see the log of the node");
                    })
                    .thenAcceptAsync(this::onResponse, shared.loop());
        }

        private Source<ByteString, ?> body() {
            return Source.unfoldAsync(
                    this, same -> nextBytes().thenApply(more -> more.map(bytes -> Pair.create(same, bytes))));
        }

        /** Empty at the end of the body. Safe from any thread. */
        private CompletionStage<Optional<ByteString>> nextBytes() {
            final CompletableFuture<Optional<ByteString>> next = new CompletableFuture<>();
            shared.loop().execute(() -> {
                if (loss != null) {
                    next.completeExceptionally(loss);
                } else if (isBodyOver) {
                    next.complete(Optional.empty());
                } else {
                    wanted = next;
                    readBody();
                }
            });
            return next;
        }

        @Override
        void onBytes(final ByteString bytes) {
            if (wanted != null) {
                wanted.complete(Optional.of(bytes).filter(ByteString::nonEmpty));
                wanted = null;
            }
        }

        @Override
        void onBodyLost(final Throwable why) {
            loss = why;
            if (wanted != null) {
                wanted.completeExceptionally(why);
            }
        }

        private void onResponse(final HttpResponse response) {
            if (isAnswered) {
                writer.discard(response);
                return;
            }
            isAnswered = true;
            giveUpBody(new IOException("the request is answered"));
            room.onResponse(response.entity().getContentLengthOption().isEmpty());
            send(response, form, () -> room.tryToHold(ConnectionRoom.Part.REQUEST, 0));
        }
    }
}
