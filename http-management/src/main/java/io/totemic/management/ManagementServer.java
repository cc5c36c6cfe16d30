/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import com.sun.management.UnixOperatingSystemMXBean;
import com.typesafe.config.Config;
import io.totemic.Totemic;
import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.async.DaemonThreads;
import io.totemic.config.ClusterConfig;
import io.totemic.gateway.Gateway;
import io.totemic.journal.ServiceMeter;
import io.totemic.log.NodeLoggers;
import io.totemic.management.access.TlsEngines;
import io.totemic.management.access.UnusableFileException;
import io.totemic.management.server.Occupancy;
import io.totemic.management.server.Port;
import io.totemic.management.socket.SocketLoop;
import io.totemic.memory.ClientBudget;
import io.totemic.spi.NodeServices;
import io.totemic.threads.LastResortPool;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.scaladsl.settings.ServerSettings;

/**
 * The HTTP server of one node. It serves the routes of Totemic first, then those that other libraries have registered
 * with Pekko Management, and answers everything else with an error in JSON.
 *
 * <p>Safe from any thread. A server can be started only once.
 */
public final class ManagementServer {

    private static final long DRAIN_MS = 1_000;

    private record Prepared(
            Optional<TlsEngines> engines, Function<HttpRequest, CompletionStage<HttpResponse>> routes) {}

    private final ActorSystem<?> system;
    private final NodeParts node;
    private final ServedCluster cluster;
    private final ManagementSettings settings;
    private final AtomicBoolean isStarted = new AtomicBoolean();
    private final List<Port> ports = new CopyOnWriteArrayList<>();
    private volatile Prepared prepared;
    private volatile SocketLoop loop;
    private volatile Optional<Gateway> gateway = Optional.empty();
    private volatile InetSocketAddress httpsAddress;
    private volatile Optional<TotemicNode> whole = Optional.empty();
    private volatile Optional<Gateway.Keeping> keeping = Optional.empty();
    private final CompletableFuture<Done> stopping = new CompletableFuture<>();

    /**
     * A server for a node of {@code cluster}, not started yet. It also serves the configuration map, and browsers
     * may use the names in the nodelist.
     *
     * @param system the actor system that handles the requests
     * @param keys the configuration map of the node; {@link KeyMap#NONE} if it has none
     * @param settings where to listen
     */
    @InternalApi
    public ManagementServer(
            final ActorSystem<?> system,
            final TotemicNode node,
            final ClusterConfig cluster,
            final KeyMap keys,
            final ManagementSettings settings) {
        this(system, NodeParts.of(node), ServedCluster.of(cluster, keys), settings);
        whole = Optional.of(node);
    }

    /** With all parts; for tests. */
    ManagementServer(
            final ActorSystem<?> system,
            final NodeParts node,
            final ServedCluster cluster,
            final ManagementSettings settings) {
        this.system = Objects.requireNonNull(system, "system");
        this.settings = Objects.requireNonNull(settings, "settings");
        this.node = node;
        this.cluster = cluster;
    }

    /**
     * Starts a server for a node that has been started, and waits until it listens. It ends with the actor system.
     * Throws what {@link #start} fails with.
     */
    public static ManagementServer serve(final Totemic node, final ManagementSettings settings) {
        Objects.requireNonNull(node.self());
        final ManagementServer server = new ManagementServer(
                node.system(),
                node,
                NodeServices.of(node).startedWith().toCompletableFuture().join(),
                KeyMap.NONE,
                settings);
        try {
            server.start().toCompletableFuture().join();
        } catch (final CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
        CoordinatedShutdown.get(node.system())
                .addTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate(), "totemic-http", server::stop);
        return server;
    }

    /** Lets clients create maps, because this node is a keeper. Call this before the start. */
    @InternalApi
    public void keepWith(final Gateway.Keeping keeper) {
        keeping = Optional.of(keeper);
    }

    /**
     * Binds the ports and releases them at once, to find out whether they are free before anything else is started.
     *
     * @throws ManagementBindException if the port cannot be bound
     */
    public void tryPort() {
        tryPort(settings.host(), settings.port());
        settings.access().https().ifPresent(https -> tryPort(https.host(), https.port()));
    }

    private static void tryPort(final String host, final int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(host, port));
        } catch (final IOException failure) {
            throw refused(host, port, failure);
        }
    }

    /**
     * Does the costly part of {@link #start} in advance. The node need not have been started.
     *
     * @throws UnusableFileException if a certificate or a token cannot be used
     */
    @InternalApi
    public void prepare() {
        if (prepared != null) {
            return;
        }
        settings.access().check();
        final Optional<TlsEngines> engines = settings.access().https().map(TlsEngines::new);
        final AllRoutes routes = new AllRoutes(system, node, cluster, settings);
        final CompletionStage<Done> end = stopping;
        end.thenRun(routes::close);
        // Netty, Pekko and Jackson take long for their first use.
        SocketLoop.prepare();
        serverSettings();
        settings.access().clientTokenFile().ifPresent(any -> ClientRoutes.paths());
        final var handler = routes.routes().handler(system);
        prepared = new Prepared(engines, request -> {
            try {
                return handler.apply(request);
            } catch (final Exception fault) {
                return CompletableFuture.failedFuture(fault);
            }
        });
    }

    /**
     * Binds the addresses and starts serving.
     *
     * @return the bound address of plain HTTP, which contains the actual port if port 0 was requested; fails with
     *     {@link ManagementBindException} or {@link UnusableFileException}, and no port stays open then
     * @throws IllegalStateException if the server has already been started
     */
    public CompletionStage<InetSocketAddress> start() {
        if (isStarted.getAndSet(true)) {
            throw new IllegalStateException(
                    "the management server on " + settings.address() + " has already been started");
        }
        try {
            prepare();
        } catch (final UnusableFileException refused) {
            return CompletableFuture.failedFuture(refused);
        }
        final Optional<TlsEngines> engines = prepared.engines;
        final CompletionStage<Done> end = stopping;
        engines.map(tls -> tls.watch(system, node.journal().host())).ifPresent(looks -> end.thenRun(looks::cancel));
        final ClientBudget budget = node.journal().host().clients();
        final Occupancy occupancy = new Occupancy(budget, connectionsMax(), System::nanoTime);
        gateway = gatewayOf(occupancy);
        final ServiceMeter meter = node.journal().host().service();
        final ClientRoutes clients = new ClientRoutes(system, gateway, settings.access(), budget, meter);
        end.thenRun(clients::close);
        loop = new SocketLoop();
        system.getWhenTerminated().thenRunAsync(loop::stop, Runnable::run);
        final Duration patience = system.settings().config().getDuration("totemic.management.request-patience");
        final Port.Shared shared =
                new Port.Shared(system, loop, meter, occupancy, patience, clients, prepared.routes, JsonAnswers::error);
        final CompletionStage<InetSocketAddress> plain =
                bind(settings.host(), settings.port(), Optional.empty(), shared);
        final CompletionStage<Void> secure = settings.access()
                .https()
                .map(https ->
                        bind(https.host(), https.port(), engines, shared).thenAccept(bound -> httpsAddress = bound))
                .orElseGet(() -> CompletableFuture.completedFuture(null));
        return secure.thenCompose(done -> plain)
                .exceptionallyCompose(failure -> stop().thenCompose(done -> CompletableFuture.failedFuture(failure)));
    }

    /** Connections leave half of the descriptors to the node, which stops if it cannot open the files of its state. */
    private int connectionsMax() {
        final long descriptors = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : 0;
        final int configured = serverSettings().maxConnections();
        return descriptors > 0 ? (int) Math.min(configured, descriptors / 2) : configured;
    }

    private ServerSettings serverSettings() {
        final Config config = system.settings().config();
        return ServerSettings.apply(config.getConfig("totemic.management.server")
                .atPath("pekko.http.server")
                .withFallback(config));
    }

    private Optional<Gateway> gatewayOf(final Occupancy occupancy) {
        if (settings.access().clientTokenFile().isEmpty()) {
            return Optional.empty();
        }
        if (settings.access().https().isEmpty()) {
            NodeLoggers.get("totemic.CLIENT").warn("Only clients on this host are admitted, because there is no HTTPS");
        }
        return Optional.of(new Gateway(
                whole.orElseThrow(
                        () -> new IllegalStateException("a server for clients must be made with a TotemicNode")),
                keeping,
                UUID::randomUUID,
                occupancy::isCrowded));
    }

    private CompletionStage<InetSocketAddress> bind(
            final String host, final int port, final Optional<TlsEngines> tls, final Port.Shared shared) {
        final Port bound = new Port(
                shared, new InetSocketAddress(host, port), serverSettings(), tls.map(engines -> engines::create));
        ports.add(bound);
        // What depends on the start may block, so it must not run on the thread of the sockets.
        return bound.address()
                .whenCompleteAsync((address, failure) -> {}, system.executionContext())
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(refused(host, port, failure)));
    }

    /** The bound address of HTTPS; empty without HTTPS, and until the start is complete. */
    public Optional<InetSocketAddress> httpsAddress() {
        return Optional.ofNullable(httpsAddress);
    }

    /** Lets a crowd of clients move to other nodes a few at a time. Call this before the node leaves. */
    @InternalApi
    public CompletionStage<Void> dismissClients() {
        return gateway.map(Gateway::dismissClients).orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    /** Stops listening, and gives running requests one second to finish. Has no effect if the server does not run. */
    public CompletionStage<Done> stop() {
        if (isStarted.get()) {
            stopping.complete(Done.getInstance());
        }
        final CompletableFuture<Void> drained = CompletableFuture.allOf(ports.stream()
                        .map(port -> port.close().toCompletableFuture())
                        .toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, DRAIN_MS, TimeUnit.MILLISECONDS);
        return drained.thenCompose(none -> loop == null ? drained : loop.stop())
                .completeOnTimeout(null, 2 * DRAIN_MS, TimeUnit.MILLISECONDS)
                .thenApplyAsync(none -> Done.getInstance(), new LastResortPool(new DaemonThreads("totemic-http-stop")));
    }

    private static ManagementBindException refused(final String host, final int port, final Throwable failure) {
        Throwable innermost = failure;
        String reason = null;
        while (innermost != null) {
            if (innermost.getMessage() != null) {
                reason = innermost.getMessage();
            }
            if (innermost instanceof BindException) {
                break;
            }
            innermost = innermost.getCause();
        }
        final String text = reason == null ? failure.toString() : reason;
        final boolean isTaken = text.toLowerCase(Locale.ROOT).contains("already in use");
        return new ManagementBindException(
                ManagementSettings.addressOf(host, port),
                isTaken ? "the port is already in use" : text,
                unwrapped(failure));
    }

    private static Throwable unwrapped(final Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}
