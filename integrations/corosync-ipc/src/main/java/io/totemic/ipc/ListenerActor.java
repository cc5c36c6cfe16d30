/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.cmap.Cmap;
import io.totemic.cmap.core.CmapTracker;
import io.totemic.ipc.core.Handshake;
import io.totemic.ipc.linux.ClientSocket;
import io.totemic.ipc.linux.Host;
import io.totemic.ipc.linux.ServerSocket;
import io.totemic.log.NodeLoggers;
import io.totemic.memory.ClientBudget;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;

/**
 * Accepts the connections of clients. Each service has a socket. A client sends a greeting, is admitted or refused, and
 * if admitted gets its own rings and actor.
 */
final class ListenerActor extends AbstractBehavior<ListenerActor.Command> {

    sealed interface Command {}

    /** The first ring has been published. */
    record RingKnown() implements Command {}

    record NodeEnded() implements Command {}

    private record KeyChanged(Cmap.Changed changed) implements Command {}

    private static final Logger LOG = NodeLoggers.get("totemic.IPC");
    private static final int TRY_AGAIN = 11;
    private static final int NO_MEMORY = 12;
    private static final int NO_ACCESS = 13;
    private static final int GREETINGS_AWAITED = 256;

    /** A process with fewer connections may use the room that the budget keeps for small requests. */
    private static final int FEW_CONNECTIONS = 8;

    /**
     * A service that clients can connect to.
     *
     * @param name Corosync's name of the service
     * @param socket name of its socket
     * @param client creates the behaviour that serves one client
     */
    record Service(
            String name,
            String socket,
            BiFunction<ActorContext<ClientConnection.Command>, ClientChannel, ClientConnection> client) {}

    /** A client has connected. */
    private record Connecting(ServerSocket server, Service service) implements Command {}

    /** A client is no longer served. */
    private record Gone(String client, int processId) implements Command {}

    /** A client that has connected, and whose greeting is not complete yet. */
    private static final class Greeting implements Command {
        private final Service service;
        private final ClientSocket socket;
        private final byte[] request = new byte[Handshake.REQUEST_BYTES];
        private int received;

        Greeting(final Service service, final ClientSocket socket) {
            this.service = service;
            this.socket = socket;
        }
    }

    private final ClientLoop loop = ClientLoop.here();
    private final List<Service> services;
    private final Admission admission;
    private final ConnectedClients clients;
    private final Behavior<ToolActor.Command> tools;
    private final List<ServerSocket> servers = new ArrayList<>();
    private final ArrayDeque<Greeting> greetings = new ArrayDeque<>();
    private final ClientBudget budget;
    private final ClientBudget.Account connections;
    private final UnreadEvents unread;
    private final Map<Integer, Integer> connectionsOf = new HashMap<>();
    private boolean isReady;

    /**
     * Listens for clients of these services.
     *
     * @param clients records which clients are served
     * @param configuration what is written to the configuration map, and decides who may connect
     * @param tools serves Totemic's own tools; started after the first ring
     * @param listening completed when all sockets are open; fails with the exception of the first that cannot be opened
     */
    static Behavior<Command> create(
            final List<Service> services,
            final Admission admission,
            final ConnectedClients clients,
            final ActorRef<Cmap.Command> cmap,
            final ServedConfiguration configuration,
            final Behavior<ToolActor.Command> tools,
            final CompletableFuture<Done> listening) {
        return Behaviors.setup(context -> {
            final ListenerActor listener =
                    new ListenerActor(context, services, admission, clients, cmap, configuration, tools);
            try {
                listener.listen();
                listening.complete(Done.getInstance());
                return listener;
            } catch (final IOException taken) {
                listener.close();
                listening.completeExceptionally(taken);
                return Behaviors.stopped();
            }
        });
    }

    private ListenerActor(
            final ActorContext<Command> context,
            final List<Service> services,
            final Admission admission,
            final ConnectedClients clients,
            final ActorRef<Cmap.Command> cmap,
            final ServedConfiguration configuration,
            final Behavior<ToolActor.Command> tools) {
        super(context);
        this.tools = tools;
        this.services = services;
        this.admission = admission;
        this.clients = clients;
        budget = clients.budget();
        connections = budget.open(ClientBudget.Use.CONNECTIONS);
        unread = new UnreadEvents(budget);
        cmap.tell(new Cmap.Track(
                Cmap.Name.CONFIGURATION,
                new CmapTracker(
                        Admission.KEYS, CmapTracker.ADD | CmapTracker.MODIFY | CmapTracker.DELETE | CmapTracker.PREFIX),
                context.messageAdapter(Cmap.Changed.class, KeyChanged::new),
                context.getSystem().ignoreRef()));
        configuration.publishTo(cmap);
    }

    private void listen() throws IOException {
        ClientRings.sweep(Host.SHARED_MEMORY);
        for (final Service service : services) {
            final ServerSocket server = ServerSocket.listen(service.socket);
            servers.add(server);
            final ActorRef<Command> self = getContext().getSelf();
            loop.watchConnections(server, () -> self.tell(new Connecting(server, service)));
        }
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Connecting.class, this::onConnecting)
                .onMessage(Greeting.class, this::onGreeting)
                .onMessage(KeyChanged.class, message -> {
                    admission.onChange(message.changed.change());
                    return this;
                })
                .onMessage(Gone.class, gone -> {
                    clients.remove(gone.client);
                    connections.release(ClientChannel.PREPAID_BYTES);
                    connectionsOf.compute(gone.processId, (same, count) -> count == 1 ? null : count - 1);
                    return this;
                })
                .onMessage(NodeEnded.class, ended -> Behaviors.stopped())
                .onMessage(RingKnown.class, known -> {
                    isReady = true;
                    getContext().spawn(tools, "tools", DispatcherSelector.sameAsParent());
                    return this;
                })
                .onSignal(PostStop.class, signal -> {
                    close();
                    return this;
                })
                .build();
    }

    private Behavior<Command> onConnecting(final Connecting connecting) {
        for (ClientSocket socket = connecting.server.accept(); socket != null; socket = connecting.server.accept()) {
            final Greeting greeting = new Greeting(connecting.service, socket);
            greetings.addLast(greeting);
            final ActorRef<Command> self = getContext().getSelf();
            loop.watch(socket, () -> self.tell(greeting));
            if (greetings.size() > GREETINGS_AWAITED) {
                // Clients that connect without sending a greeting must not keep others out.
                loop.close(greetings.removeFirst().socket);
            }
        }
        return this;
    }

    private Behavior<Command> onGreeting(final Greeting greeting) {
        if (greeting.socket.isClosed() || greeting.received == Handshake.REQUEST_BYTES) {
            return this;
        }
        final int received = greeting.socket.receive(
                greeting.request, greeting.received, Handshake.REQUEST_BYTES - greeting.received);
        greeting.received += Math.max(0, received);
        final boolean isWhole = greeting.received == Handshake.REQUEST_BYTES;
        if (received == ClientSocket.ENDED || isWhole) {
            greetings.remove(greeting);
            loop.forget(greeting.socket);
            if (!isWhole || !answer(greeting)) {
                greeting.socket.close();
            }
        }
        return this;
    }

    /** Responds to a greeting. Returns whether the client is served from now on. */
    private boolean answer(final Greeting greeting) {
        if (Handshake.wantedBytes(greeting.request) == 0) {
            return false;
        }
        final ClientSocket.Peer peer = greeting.socket.peer();
        if (!admission.isAdmitted(peer)) {
            LOG.warn("Process {} of user {} may not use {}: see uidgid", peer.pid(), peer.uid(), greeting.service.name);
            send(greeting, Handshake.refused(NO_ACCESS));
            return false;
        }
        if (!isReady) {
            send(greeting, Handshake.refused(TRY_AGAIN));
            return false;
        }
        if (!connections.tryTake(
                ClientChannel.PREPAID_BYTES, connectionsOf.getOrDefault(peer.pid(), 0) < FEW_CONNECTIONS)) {
            budget.onRefused("a connection");
            send(greeting, Handshake.refused(TRY_AGAIN));
            return false;
        }
        final boolean isServed = serve(greeting, peer);
        if (isServed) {
            connectionsOf.merge(peer.pid(), 1, Integer::sum);
        } else {
            connections.release(ClientChannel.PREPAID_BYTES);
        }
        return isServed;
    }

    private boolean serve(final Greeting greeting, final ClientSocket.Peer peer) {
        final ClientRings rings;
        try {
            rings = new ClientRings(greeting.service.name, greeting.socket);
        } catch (final IOException failure) {
            LOG.error("Process {} cannot be served by {}: {}", peer.pid(), greeting.service.name, failure.toString());
            send(greeting, Handshake.refused(NO_MEMORY));
            return false;
        }
        if (!send(
                greeting,
                Handshake.accepted(
                        rings.requests().path(),
                        rings.responses().path(),
                        rings.events().path()))) {
            rings.close();
            return false;
        }
        final ClientChannel channel = new ClientChannel(greeting.socket, rings, budget, unread);
        final Behavior<ClientConnection.Command> client =
                Behaviors.setup(actor -> greeting.service.client.apply(actor, channel));
        final ActorRef<?> connection = getContext().spawnAnonymous(client, DispatcherSelector.sameAsParent());
        getContext().watchWith(connection, new Gone(clients.add(greeting.service.name, peer), peer.pid()));
        return true;
    }

    /** The socket buffer is empty, so there is room for the whole response. */
    private static boolean send(final Greeting greeting, final byte[] answer) {
        return greeting.socket.send(answer, 0, answer.length) == answer.length;
    }

    private void close() {
        connections.close();
        servers.forEach(loop::close);
        greetings.forEach(greeting -> loop.close(greeting.socket));
    }
}
