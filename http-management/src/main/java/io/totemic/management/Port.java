/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import com.typesafe.config.Config;
import io.totemic.memory.ClientBudget;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.scaladsl.Http;
import org.apache.pekko.http.scaladsl.settings.ServerSettings;
import org.apache.pekko.io.Inet;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.TLSProtocol.SessionBytes;
import org.apache.pekko.stream.TLSProtocol.SslTlsInbound;
import org.apache.pekko.stream.TLSProtocol.SslTlsOutbound;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.TLSPlacebo;
import org.apache.pekko.stream.javadsl.Tcp;
import org.apache.pekko.util.ByteString;
import scala.Option;
import scala.concurrent.duration.FiniteDuration;

/**
 * One port of the server. It stacks the layers of Pekko HTTP itself, because Pekko's own binding gives no access to the
 * bytes of a connection: each could make the parser hold half a megabyte of unfinished headers that nobody counts.
 */
final class Port {

    /** Connections that were cut off and have not ended yet. */
    private static final int CLOSING_MAX = 256;

    private final ActorSystem<?> system;
    private final ServerSettings settings;
    private final Optional<Supplier<SSLEngine>> tls;
    private final Occupancy occupancy;
    private final Duration patience;
    private final Function<HttpRequest, CompletionStage<HttpResponse>> handler;
    /** Made once: a layer builds the tables of its parser, which all its connections share. */
    private final BidiFlow<HttpResponse, SslTlsOutbound, SslTlsInbound, HttpRequest, NotUsed> parser;

    private final HandshakeTurns handshakes;
    private final SendBuffers buffers = new SendBuffers();
    private final SharedKillSwitch noMoreRequests = KillSwitches.shared("totemic-requests");
    private final SharedKillSwitch cutOff = KillSwitches.shared("totemic-connections");
    private final CompletionStage<Tcp.ServerBinding> binding;
    private final CompletionStage<Done> allClosed;

    /** Starts to listen. {@code config} has the settings of {@code pekko.http.server}. */
    Port(
            final ActorSystem<?> system,
            final InetSocketAddress address,
            final Config config,
            final Optional<Supplier<SSLEngine>> tls,
            final ClientBudget budget,
            final Function<HttpRequest, CompletionStage<HttpResponse>> handler) {
        this.system = system;
        this.tls = tls;

        this.handler = handler;
        settings = ServerSettings.apply(config);
        parser = httpLayer();
        handshakes = new HandshakeTurns(system, Math.max(1, Runtime.getRuntime().availableProcessors() / 2));
        occupancy = new Occupancy(budget, tls.isPresent(), settings.maxConnections());
        patience = config.getDuration("totemic.management.request-patience");
        final List<Inet.SocketOption> options = new ArrayList<>(List.of(buffers));
        settings.getSocketOptions().forEach(options::add);
        final Optional<Duration> idle = settings.timeouts().idleTimeout() instanceof FiniteDuration finite
                ? Optional.of(Duration.ofNanos(finite.toNanos()))
                : Optional.empty();
        final Pair<CompletionStage<Tcp.ServerBinding>, CompletionStage<Done>> running = Tcp.get(system)
                .bind(address.getHostString(), address.getPort(), settings.backlog(), options, false, idle)
                .mapAsyncUnordered(settings.maxConnections() + CLOSING_MAX, this::serve)
                .toMat(Sink.ignore(), Keep.both())
                .run(system);
        binding = running.first();
        allClosed = running.second();
    }

    /** The bound address. */
    CompletionStage<InetSocketAddress> address() {
        return binding.thenApply(Tcp.ServerBinding::localAddress);
    }

    /** Completes when the connection has ended, however it ends. */
    private CompletionStage<Done> serve(final Tcp.IncomingConnection connection) {
        final SharedKillSwitch displaced = KillSwitches.shared("totemic-connection");
        final Optional<ConnectionRoom> admitted = occupancy.admit(
                () -> displaced.abort(new IllegalStateException("the connection has given way to another")));
        if (admitted.isEmpty()) {
            connection.handleWith(Flow.fromSinkAndSource(Sink.cancelled(), Source.empty()), system);
            return CompletableFuture.completedFuture(Done.getInstance());
        }
        final ConnectionRoom room = admitted.get();
        final RemoteAddress client = RemoteAddress.create(connection.remoteAddress());
        final AtomicBoolean hasIdledOut = new AtomicBoolean();
        final Flow<ByteString, ByteString, NotUsed> http = Flow.<HttpRequest>create()
                .via(noMoreRequests.flow())
                .map(request -> request.addAttribute(AttributeKeys.remoteAddress, client))
                .via(Connections.of(handler, buffers, patience, room, () -> hasIdledOut.set(true)))
                .join(parser.atop(counted(room)).atop(security(hasIdledOut::get)));
        final Flow<ByteString, ByteString, CompletionStage<Done>> all = Flow.<ByteString>create()
                .map(room::onReceived)
                .via(http)
                .via(cutOff.flow())
                .via(displaced.flow())
                .watchTermination(Keep.right())
                // As in Pekko's binding: a failure reaches the end of the stream before its cancellation does.
                .addAttributes(
                        Attributes.apply(new Attributes.CancellationStrategy(Attributes.cancellationStrategyAfterDelay(
                                settings.streamCancellationDelay(), Attributes.cancellationStrategyFailStage()))));
        return connection
                .handleWith(all, system)
                .handleAsync(
                        (done, failure) -> {
                            room.close();
                            return Done.getInstance();
                        },
                        Runnable::run);
    }

    private BidiFlow<HttpResponse, SslTlsOutbound, SslTlsInbound, HttpRequest, NotUsed> httpLayer() {
        // The variant for Java cannot be told that the connection is secure.
        return BidiFlow.fromFlows(
                        Flow.<HttpResponse>create().map(org.apache.pekko.http.scaladsl.model.HttpResponse.class::cast),
                        Flow.<org.apache.pekko.http.scaladsl.model.HttpRequest>create()
                                .map(HttpRequest.class::cast))
                .atop(BidiFlow.fromGraph(Http.apply(system)
                        .serverLayer(
                                settings, Option.empty(), system.classicSystem().log(), tls.isPresent())));
    }

    private static BidiFlow<SslTlsOutbound, SslTlsOutbound, SslTlsInbound, SslTlsInbound, NotUsed> counted(
            final ConnectionRoom room) {
        return BidiFlow.fromFlows(
                Flow.<SslTlsOutbound>create(), Flow.<SslTlsInbound>create().map(inbound -> {
                    if (inbound instanceof SessionBytes decrypted) {
                        room.onDecrypted(decrypted.bytes().size());
                    }
                    return inbound;
                }));
    }

    private BidiFlow<SslTlsOutbound, ByteString, ByteString, SslTlsInbound, NotUsed> security(
            final BooleanSupplier hasIdledOut) {
        return tls.isPresent()
                ? TlsLayer.of(tls.get(), hasIdledOut).atop(handshakes.layer())
                : BidiFlow.fromFlows(
                                Flow.<SslTlsOutbound>create(),
                                Flow.<SessionBytes>create().map(SslTlsInbound.class::cast))
                        .atop(TLSPlacebo.getInstance());
    }

    /** Stops listening, and gives running requests this long to finish. */
    CompletionStage<Done> close(final Duration drain) {
        return binding.thenCompose(Tcp.ServerBinding::unbind)
                .thenCompose(unbound -> {
                    noMoreRequests.shutdown();
                    return allClosed
                            .toCompletableFuture()
                            .copy()
                            .completeOnTimeout(Done.getInstance(), drain.toMillis(), TimeUnit.MILLISECONDS);
                })
                .whenComplete((done, failure) -> cutOff.abort(new IllegalStateException("the server has stopped")));
    }
}
