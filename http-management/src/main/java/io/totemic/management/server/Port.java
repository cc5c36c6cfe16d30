/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.server;

import io.totemic.annotation.InternalApi;
import io.totemic.journal.ServiceMeter;
import io.totemic.management.socket.Duplex;
import io.totemic.management.socket.Handshakes;
import io.totemic.management.socket.Listener;
import io.totemic.management.socket.SocketLoop;
import io.totemic.memory.ClientBudget;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.scaladsl.settings.ServerSettings;
import org.apache.pekko.io.Inet;
import org.apache.pekko.japi.function.Function;

/** One port of the server: it admits connections, and ends them in order when the server stops. */
@InternalApi
public final class Port {
    /**
     * What the ports of a server share.
     *
     * @param handler answers the requests that Pekko has read
     */
    public record Shared(
            ActorSystem<?> system,
            SocketLoop loop,
            ClientBudget budget,
            ServiceMeter meter,
            Occupancy occupancy,
            Duration patience,
            CallHandler clients,
            Function<HttpRequest, CompletionStage<HttpResponse>> handler) {}

    private final SocketLoop loop;
    private final Occupancy occupancy;
    private final Optional<Handshakes> handshakes;
    private final CallConnection.Shared ofConnections;
    private final CompletableFuture<Listener> listener = new CompletableFuture<>();
    private final CompletableFuture<Done> allClosed = new CompletableFuture<>();

    /** The next two fields are part of the loop. */
    private final Set<Admitted> open = new HashSet<>();

    private boolean isStopping;

    /** Starts to listen. */
    public Port(
            final Shared shared,
            final InetSocketAddress address,
            final ServerSettings settings,
            final Optional<Supplier<SSLEngine>> tls) {
        loop = shared.loop;
        occupancy = shared.occupancy;
        handshakes = tls.map(engines -> new Handshakes(engines, shared.meter));
        ofConnections = new CallConnection.Shared(
                loop, shared.clients, shared.patience, new PekkoConnections(shared, settings, tls.isPresent()));
        final List<Inet.SocketOption> options = new ArrayList<>();
        settings.getSocketOptions().forEach(options::add);
        loop.execute(() -> {
            try {
                listener.complete(new Listener(loop, address, settings.backlog(), options, this::onAccepted));
            } catch (final IOException | RuntimeException refused) {
                listener.completeExceptionally(refused);
            }
        });
    }

    /** The bound address. */
    public CompletionStage<InetSocketAddress> address() {
        return listener.thenApply(Listener::address);
    }

    private void onAccepted(final SocketChannel channel) {
        final Admitted admitted = new Admitted();
        admitted.room = occupancy
                .admit(handshakes.isPresent(), () -> loop.execute(admitted::abort))
                .orElse(null);
        if (admitted.room == null) {
            Duplex.closeQuietly(channel);
            return;
        }
        try {
            final RemoteAddress client = RemoteAddress.create((InetSocketAddress) channel.getRemoteAddress());
            admitted.duplex = new Duplex(loop, channel, handshakes, admitted);
            admitted.connection = new CallConnection(ofConnections, admitted.duplex, admitted.room, client);
        } catch (final IOException alreadyClosed) {
            admitted.room.close();
            Duplex.closeQuietly(channel);
            return;
        }
        open.add(admitted);
        admitted.connection.awaitHead();
    }

    /** Stops listening. Completes when the running requests are answered, which may be never. */
    public CompletionStage<Done> close() {
        loop.execute(() -> {
            isStopping = true;
            if (!listener.isCompletedExceptionally()) {
                listener.join().close();
            }
            ofConnections.pekko().stop();
            List.copyOf(open).forEach(admitted -> admitted.connection.stop());
            reviewStop();
        });
        return allClosed;
    }

    private void reviewStop() {
        if (isStopping && open.isEmpty()) {
            allClosed.complete(Done.getInstance());
        }
    }

    /** The parts of one connection, which need each other. */
    private final class Admitted implements Duplex.Payer {
        private ConnectionRoom room;
        private Duplex duplex;
        private CallConnection connection;

        private void abort() {
            duplex.abort();
        }

        @Override
        public boolean tryToHold(final long bytes) {
            return room.tryToHold(ConnectionRoom.Part.BUFFERS, bytes);
        }

        @Override
        public void onClosed() {
            room.close();
            connection.onClosed();
            open.remove(this);
            reviewStop();
        }
    }
}
