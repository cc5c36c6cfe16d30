/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.server;

import io.totemic.annotation.InternalApi;
import io.totemic.journal.ServiceMeter;
import io.totemic.management.socket.Handshakes;
import io.totemic.management.socket.SocketLoop;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.scaladsl.settings.ServerSettings;
import org.apache.pekko.io.Inet;
import shaded.totemic.netty.channel.Channel;

/** One port of the server: it admits connections, and ends them in order when the server stops. */
@InternalApi
public final class Port {
    private static final long TICK_MS = 250;

    /**
     * What the ports of a server share.
     *
     * @param routes answers the requests that are no calls of clients
     * @param problems makes the response for an error
     */
    public record Shared(
            ActorSystem<?> system,
            SocketLoop loop,
            ServiceMeter meter,
            Occupancy occupancy,
            Duration patience,
            CallHandler clients,
            Function<HttpRequest, CompletionStage<HttpResponse>> routes,
            BiFunction<StatusCode, String, HttpResponse> problems) {}

    private final Shared shared;
    private final ServerSettings settings;
    private final Optional<Handshakes> handshakes;
    private final CompletableFuture<Channel> listener;
    private final CompletableFuture<Done> allClosed = new CompletableFuture<>();

    /** The next two fields are part of the loop. */
    private final Map<Channel, Connection> open = new HashMap<>();

    private boolean isStopping;

    /** Starts to listen. */
    public Port(
            final Shared shared,
            final InetSocketAddress address,
            final ServerSettings settings,
            final Optional<Supplier<SSLEngine>> tls) {
        this.shared = shared;
        this.settings = settings;
        handshakes = tls.map(engines -> new Handshakes(shared.loop, engines, shared.meter));
        final List<Inet.SocketOption> options = new ArrayList<>();
        settings.getSocketOptions().forEach(options::add);
        listener = shared.loop.listen(address, settings.backlog(), options, this::onAccepted);
        final var _ = listener.thenAccept(bound -> {
            final var _ = bound.eventLoop().scheduleWithFixedDelay(this::tick, TICK_MS, TICK_MS, TimeUnit.MILLISECONDS);
        });
    }

    /** The bound address. */
    public CompletionStage<InetSocketAddress> address() {
        return listener.thenApply(bound -> (InetSocketAddress) bound.localAddress());
    }

    private void onAccepted(final Channel channel) {
        final Optional<ConnectionRoom> room = isStopping || channel.remoteAddress() == null
                ? Optional.empty()
                : shared.occupancy.admit(handshakes.isPresent(), () -> shared.loop.execute(() -> cutOff(channel)));
        if (room.isEmpty()) {
            final var _ = channel.close();
            return;
        }
        final Connection connection = new Connection(shared, settings, channel, handshakes, room.get(), () -> {
            open.remove(channel);
            reviewStop();
        });
        open.put(channel, connection);
        connection.awaitHead();
    }

    private void cutOff(final Channel channel) {
        Optional.ofNullable(open.get(channel)).ifPresent(connection -> connection.duplex.abort());
    }

    private void tick() {
        final long nowNs = System.nanoTime();
        for (final Connection connection : List.copyOf(open.values())) {
            try {
                connection.duplex.onTick(nowNs);
            } catch (final RuntimeException fault) {
                // The fault of one connection must not end the deadlines of all others.
                connection.duplex.onFailure(fault);
            }
        }
    }

    /** Stops listening. Completes when the running requests are answered, which may be never. */
    public CompletionStage<Done> close() {
        final var _ = listener.whenCompleteAsync(
                (bound, refused) -> {
                    if (bound != null && bound.isOpen()) {
                        final var _ = bound.close();
                    }
                    isStopping = true;
                    List.copyOf(open.values()).forEach(Connection::stop);
                    reviewStop();
                },
                shared.loop);
        return allClosed;
    }

    private void reviewStop() {
        if (isStopping && open.isEmpty()) {
            allClosed.complete(Done.getInstance());
        }
    }
}
