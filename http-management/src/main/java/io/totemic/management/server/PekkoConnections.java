/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.server;

import io.totemic.management.socket.Duplex;
import io.totemic.management.socket.SocketLoop;
import io.totemic.memory.ClientBudget;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLSession;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.Connection;
import org.apache.pekko.http.scaladsl.Http;
import org.apache.pekko.http.scaladsl.settings.ServerSettings;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.TLSProtocol;
import org.apache.pekko.stream.TLSProtocol.SslTlsInbound;
import org.apache.pekko.stream.TLSProtocol.SslTlsOutbound;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import scala.Option;
import scala.concurrent.duration.FiniteDuration;

/**
 * Serves connections with the HTTP of Pekko. It stacks the layers itself, because Pekko's own binding gives no access
 * to the bytes of a connection: each could make the parser hold half a megabyte of unfinished headers that nobody
 * counts.
 */
final class PekkoConnections {
    /** Linux would let a send buffer grow to megabytes, which hide a listener that does not read for half an hour. */
    private static final int SEND_BUFFER_OF_LISTENER_BYTES = 16 * 1024;

    private final ActorSystem<?> system;
    private final SocketLoop loop;
    private final ServerSettings settings;
    private final Duration patience;
    private final ClientBudget budget;
    private final Function<HttpRequest, CompletionStage<HttpResponse>> handler;

    /** Made once: a layer builds the tables of its parser, which all its connections share. */
    private final BidiFlow<HttpResponse, SslTlsOutbound, SslTlsInbound, HttpRequest, NotUsed> parser;

    private final SharedKillSwitch noMoreRequests = KillSwitches.shared("totemic-requests");

    PekkoConnections(final Port.Shared shared, final ServerSettings settings, final boolean isSecure) {
        this.settings = settings;
        system = shared.system();
        loop = shared.loop();
        patience = shared.patience();
        budget = shared.budget();
        handler = shared.handler();
        // The variant for Java cannot be told that the connection is secure.
        parser = BidiFlow.fromFlows(
                        Flow.<HttpResponse>create().map(org.apache.pekko.http.scaladsl.model.HttpResponse.class::cast),
                        Flow.<org.apache.pekko.http.scaladsl.model.HttpRequest>create()
                                .map(HttpRequest.class::cast))
                .atop(BidiFlow.fromGraph(Http.apply(system)
                        .serverLayer(
                                settings, Option.empty(), system.classicSystem().log(), isSecure)));
    }

    /**
     * Takes a connection over, of which {@code first} has been read. Returns what ends its stream. Part of the loop.
     */
    Runnable serve(final Duplex duplex, final ConnectionRoom room, final RemoteAddress client, final ByteString first) {
        final ParserRoom held = new ParserRoom(room, budget);
        if (!held.tryToReceive(first.size())) {
            duplex.abort();
            return () -> {};
        }
        duplex.limitQuiet(
                settings.timeouts().idleTimeout() instanceof FiniteDuration finite
                        ? Optional.of(Duration.ofNanos(finite.toNanos()))
                        : Optional.empty());
        // The parser looks at the session only on a secure port.
        final SSLSession session = duplex.session().orElse(null);
        final SharedKillSwitch closed = KillSwitches.shared("totemic-connection");
        final Flow<HttpRequest, HttpResponse, NotUsed> requests = Flow.<HttpRequest>create()
                .via(noMoreRequests.flow())
                .map(request -> request.addAttribute(AttributeKeys.remoteAddress, client)
                        .addAttribute(ConnectionRoom.KEY, room))
                .via(responses(duplex, held));
        Source.<ByteString, ByteString>unfoldAsync(
                        first,
                        next -> (next.isEmpty() ? read(duplex, held) : CompletableFuture.completedFuture(next))
                                .thenApply(bytes -> bytes.isEmpty()
                                        ? Optional.empty()
                                        : Optional.of(Pair.create(ByteString.emptyByteString(), bytes))))
                .<SslTlsInbound>map(bytes -> new TLSProtocol.SessionBytes(session, bytes))
                .via(requests.join(parser))
                .via(closed.flow())
                .toMat(Sink.foreachAsync(1, outbound -> write(duplex, outbound)), Keep.right())
                // As in Pekko's binding: a failure reaches the end of the stream before its cancellation does.
                .addAttributes(
                        Attributes.apply(new Attributes.CancellationStrategy(Attributes.cancellationStrategyAfterDelay(
                                settings.streamCancellationDelay(), Attributes.cancellationStrategyFailStage()))))
                .run(system)
                .whenCompleteAsync((done, failure) -> duplex.end(), loop);
        return () -> {
            held.close();
            closed.abort(new IllegalStateException("the connection is closed"));
        };
    }

    private CompletionStage<ByteString> read(final Duplex duplex, final ParserRoom held) {
        final CompletableFuture<ByteString> next = new CompletableFuture<>();
        loop.execute(() -> duplex.read(bytes -> {
            if (bytes.isEmpty() || held.tryToReceive(bytes.size())) {
                next.complete(bytes);
            } else if (!held.tryToRefuseChunks()) {
                duplex.abort();
            }
        }));
        return next;
    }

    private CompletionStage<Void> write(final Duplex duplex, final SslTlsOutbound outbound) {
        final CompletableFuture<Void> written = new CompletableFuture<>();
        final ByteString bytes = ((TLSProtocol.SendBytes) outbound).bytes();
        loop.execute(() -> duplex.write(bytes, () -> written.complete(null)));
        return written;
    }

    /**
     * Ends when no complete request arrives in time. Pekko's own timeout counts bytes, so senders of a byte now and
     * then could hold their connections for ever.
     */
    private Flow<HttpRequest, HttpResponse, ?> responses(final Duplex duplex, final ParserRoom held) {
        final AtomicBoolean isAnswering = new AtomicBoolean();
        final AtomicBoolean hasHadRequest = new AtomicBoolean();
        return Flow.<HttpRequest>create()
                .map(Optional::of)
                .keepAlive(patience, Optional::empty)
                .takeWhile(request -> request.isPresent() || isAnswering.get())
                .filter(Optional::isPresent)
                .mapAsync(1, request -> {
                    isAnswering.set(true);
                    if (!hasHadRequest.getAndSet(true)) {
                        loop.execute(duplex::clearDeadline);
                    }
                    return handler.apply(held.onRequest(request.orElseThrow()));
                })
                .map(response -> {
                    if (response.entity().getContentType().mediaType().equals(MediaTypes.TEXT_EVENT_STREAM)) {
                        loop.execute(() -> duplex.shrinkSendBuffer(SEND_BUFFER_OF_LISTENER_BYTES));
                    }
                    // A stream may last, and is the last response on its connection.
                    final boolean isStream =
                            response.entity().getContentLengthOption().isEmpty();
                    isAnswering.set(isStream || response.status().equals(StatusCodes.SWITCHING_PROTOCOLS));
                    held.onResponse(isStream);
                    return isStream || held.hasDroppedBytes()
                            ? response.addHeader(Connection.create("close"))
                            : response;
                });
    }

    /** Lets each connection end after its present request. */
    void stop() {
        noMoreRequests.shutdown();
    }
}
