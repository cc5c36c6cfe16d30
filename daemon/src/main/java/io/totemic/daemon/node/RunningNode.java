/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.totemic.Totemic;
import io.totemic.TotemicSettings;
import io.totemic.calls.NodeUsers;
import io.totemic.calls.OwnProps;
import io.totemic.config.ClusterConfig;
import io.totemic.config.ConfigEdition;
import io.totemic.config.KeySource;
import io.totemic.daemon.examination.FileExamination;
import io.totemic.daemon.keys.RekeyFiles;
import io.totemic.daemon.keys.RekeyRequestWatcher;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.process.StartFailure;
import io.totemic.gateway.Gateway;
import io.totemic.keeper.Keeper;
import io.totemic.management.ManagementServer;
import io.totemic.management.ManagementSettings;
import io.totemic.membership.StateFileException;
import io.totemic.node.Instrumentation;
import io.totemic.protocol.NodeId;
import io.totemic.spi.NodeServices;
import io.totemic.storage.StateDirectory;
import io.totemic.totem.link.RevertedException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A node in this process, with its actor system and its HTTP server. */
public final class RunningNode {

    private static final long SLOW_START_S = 30;
    static final long STOP_DEADLINE_S = 10;
    static final long DISMISSAL_DEADLINE_S = Gateway.DISMISSED_WITHIN.toSeconds() + 2;

    /** With that for files, which the node starts itself, these are all that a daemon uses. */
    private static final List<String> DISPATCHERS = List.of(
            "pekko.actor.default-blocking-io-dispatcher",
            "totemic.callback-dispatcher",
            "totemic.replica-dispatcher",
            "totemic.snapshot-dispatcher");

    private final ActorSystem<Void> system;
    private final Totemic totemic;
    private final InetSocketAddress httpAddress;
    private final ManagementServer server;
    private final CompletableFuture<Done> ended = new CompletableFuture<>();

    private RunningNode(
            final ActorSystem<Void> system,
            final Totemic totemic,
            final InetSocketAddress httpAddress,
            final ManagementServer server) {
        this.system = system;
        this.totemic = totemic;
        this.httpAddress = httpAddress;
        this.server = server;
        totemic.whenTerminated().whenComplete((done, failure) -> {
            if (failure == null) {
                ended.complete(done);
            } else {
                ended.completeExceptionally(failure);
            }
        });
        // After a fatal error Pekko begins an orderly shutdown, which may wait for the very thread that has died.
        CoordinatedShutdown.get(system)
                .addTask(CoordinatedShutdown.PhaseBeforeServiceUnbind(), "totemic-failure", () -> {
                    if (!isStopping()) {
                        ended.complete(Done.getInstance());
                    }
                    return CompletableFuture.completedFuture(Done.getInstance());
                });
    }

    /**
     * Starts the node, then its HTTP server. Returns when both are up; a ring may have been formed before that.
     *
     * @param config the configuration of the cluster
     * @param self id of the node to start
     * @param http where HTTP is served
     * @param instrumentation what observes or disturbs the node
     * @throws StartFailure if one of them cannot be started; nothing is left running in that case
     */
    public static RunningNode start(
            final ClusterConfig config,
            final NodeId self,
            final ManagementSettings http,
            final Instrumentation instrumentation)
            throws StartFailure {
        return start(config, self, http, instrumentation, (system, totemic) -> {});
    }

    /**
     * Like the previous method, for a node that can reload its configuration file.
     *
     * @param file the configuration of the cluster
     * @throws StartFailure if the file is refused, or the node or its HTTP server cannot be started; nothing is left
     *     running in that case
     */
    public static RunningNode start(
            final Path file, final NodeId self, final ManagementSettings http, final Instrumentation instrumentation)
            throws StartFailure {
        final ConfigEdition edition = FileExamination.require(file);
        final ReloadableFile reloadable = new ReloadableFile(file, edition);
        return start(
                edition.config(),
                self,
                http,
                instrumentation.withFile(reloadable),
                (system, totemic) -> reloadable.change(totemic));
    }

    /**
     * Like the previous method, with a callback that needs the node but not HTTP.
     *
     * @param onRing called when the links of the node are up; an exception makes the start fail
     * @throws StartFailure if the node or its HTTP server cannot be started; nothing is left running in that case
     */
    static RunningNode start(
            final ClusterConfig config,
            final NodeId self,
            final ManagementSettings http,
            final Instrumentation instrumentation,
            final BiConsumer<ActorSystem<?>, Totemic> onRing)
            throws StartFailure {
        final ClassLoader loader = new PekkoManifests(RunningNode.class.getClassLoader());
        final ActorSystem<Void> system = ActorSystem.create(
                Behaviors.empty(),
                "totemic",
                BootstrapSetup.create(systemConfig(loader)).withClassloader(loader));
        try {
            DISPATCHERS.forEach(dispatcher -> OwnProps.keepThreads(system, dispatcher));
            final Totemic totemic = Totemic.get(system);
            final ManagementServer server =
                    new ManagementServer(system, totemic, config, new ServedKeyMap(system), http);
            // A node that cannot serve HTTP must never appear on the ring. But starting the server takes a third of the
            // time until there is a ring, so only its port is checked first.
            server.tryPort();
            if (config.system().isKeeper()) {
                // The clients of all keepers wait for the ring that this node joins, so nothing should compete with it.
                server.prepare();
            }
            started("the node", system, instrumentation.start(totemic, TotemicSettings.of(config, self)));
            if (config.system().isKeeper()) {
                server.keepWith(Keeper.start(totemic)::keep);
            }
            RingFirst.watch(system);
            onRing.accept(system, totemic);
            final InetSocketAddress httpAddress = started("its HTTP server", system, server.start());
            // Clients must still be able to release their locks while the node leaves.
            final String phase = http.access().clientTokenFile().isPresent()
                    ? CoordinatedShutdown.PhaseBeforeActorSystemTerminate()
                    : CoordinatedShutdown.PhaseServiceUnbind();
            CoordinatedShutdown.get(system).addTask(phase, "totemic-http", server::stop);
            final RekeyRequestWatcher desk = new RekeyRequestWatcher(
                    new RekeyFiles(StateDirectory.of(config, self)),
                    totemic.keys(),
                    () -> keySourceOf(config, instrumentation));
            CoordinatedShutdown.get(system).addTask(CoordinatedShutdown.PhaseServiceUnbind(), "totemic-rekey", () -> {
                desk.close();
                return CompletableFuture.completedFuture(Done.getInstance());
            });
            return new RunningNode(system, totemic, httpAddress, server);
        } catch (final Exception failure) {
            if (failure instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            stop(system);
            throw StartFailure.of(failure);
        }
    }

    private static KeySource keySourceOf(final ClusterConfig config, final Instrumentation instrumentation) {
        final KeySource atStart = config.protection().key();
        return instrumentation.file() instanceof ReloadableFile file
                ? file.laterKeySource().orElse(atStart)
                : atStart;
    }

    /** The extension, for joining groups. */
    public Totemic totemic() {
        return totemic;
    }

    /** The actor system, for spawning listeners. */
    public ActorSystem<Void> system() {
        return system;
    }

    /** The URL of the HTTP server, as {@code http://HOST:PORT}. */
    public String httpUrl() {
        return "http://" + authorityOf(httpAddress);
    }

    /** The same for HTTPS, if it is served. */
    Optional<String> httpsUrl() {
        return server.httpsAddress().map(address -> "https://" + authorityOf(address));
    }

    private static String authorityOf(final InetSocketAddress address) {
        final String host = address.getAddress().getHostAddress();
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + address.getPort();
    }

    /**
     * Waits until the node has terminated.
     *
     * @throws StartFailure with status 15 if the node or anything else in its actor system has failed, or 16 if a
     *     file of the state directory was the cause
     * @throws InterruptedException if the waiting thread is interrupted
     */
    public void awaitEnd() throws StartFailure, InterruptedException {
        try {
            ended.get();
        } catch (final ExecutionException failed) {
            if (failed.getCause() instanceof StateFileException || failed.getCause() instanceof RevertedException) {
                throw StartFailure.of(failed);
            }
            throw new StartFailure(
                    ExitStatus.FATAL, "FATAL: the node has failed and left the ring: " + failed.getCause());
        }
        if (!isStopping()) {
            throw new StartFailure(ExitStatus.FATAL, "FATAL: the actor system of the node has ended after an error");
        }
    }

    private boolean isStopping() {
        return CoordinatedShutdown.get(system)
                .getShutdownReason()
                .filter(CoordinatedShutdown.jvmExitReason()::equals)
                .isPresent();
    }

    /**
     * Lets a crowd of clients move away, then leaves the ring and stops everything. Waits ten seconds beyond that and a
     * hand-over at most. May be repeated.
     */
    public void stop() {
        try {
            completed(server.dismissClients(), DISMISSAL_DEADLINE_S);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (final ExecutionException | TimeoutException unfinished) {
            system.log().warn("The node leaves although many of its clients have not moved yet");
        }
        stop(system);
    }

    private static void stop(final ActorSystem<Void> system) {
        // A keeper first waits for the locks of its clients, and then until other nodes have its states.
        final long handOverS =
                NodeServices.of(Totemic.get(system)).registry().keeping().isKeeper()
                        ? 2 * NodeUsers.waitedFor(system).toSeconds()
                        : 0;
        try {
            completed(
                    CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.jvmExitReason()),
                    STOP_DEADLINE_S + handOverS);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (final ExecutionException | TimeoutException unfinished) {
            system.log().warn("The shutdown was not completed: {}", unfinished.toString());
        }
    }

    /** Waits without a limit: on a busy host, a node that gave up would only be started again, and no faster. */
    private static <T> T started(final String what, final ActorSystem<Void> system, final CompletionStage<T> stage)
            throws InterruptedException, ExecutionException {
        while (true) {
            try {
                return completed(stage, SLOW_START_S);
            } catch (final TimeoutException slow) {
                system.log().warn("Still waiting for the start of {}: is this host very busy?", what);
            }
        }
    }

    private static <T> T completed(final CompletionStage<T> stage, final long deadlineS)
            throws InterruptedException, ExecutionException, TimeoutException {
        return stage.toCompletableFuture().get(deadlineS, TimeUnit.SECONDS);
    }

    /** Uses the class loader of the actor system; with another one, the defaults would be parsed twice. */
    private static Config systemConfig(final ClassLoader loader) {
        return ConfigFactory.parseResources(loader, "totemic-daemon.conf").withFallback(ConfigFactory.load(loader));
    }
}
