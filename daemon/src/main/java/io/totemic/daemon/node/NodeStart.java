/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import io.totemic.Totemic;
import io.totemic.calls.OwnProps;
import io.totemic.config.ClusterConfig;
import io.totemic.config.ConfigEdition;
import io.totemic.config.ConfigException;
import io.totemic.config.ConfigNotice;
import io.totemic.config.CorosyncConfParser;
import io.totemic.config.ParsedConfig;
import io.totemic.config.ResourcesConfig;
import io.totemic.daemon.host.HostReset;
import io.totemic.daemon.host.LocalNode;
import io.totemic.daemon.host.TrustedPath;
import io.totemic.daemon.logging.NodeLogging;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.process.HangupSignal;
import io.totemic.daemon.process.ShutdownSignal;
import io.totemic.daemon.process.StartFailure;
import io.totemic.daemon.recorder.FlightRecorder;
import io.totemic.daemon.watchdog.WatchdogService;
import io.totemic.ipc.linux.SystemLog;
import io.totemic.ipc.linux.ThisProcess;
import io.totemic.keeper.Voter;
import io.totemic.log.NodeLoggers;
import io.totemic.management.ManagementSettings;
import io.totemic.management.access.AccessSettings;
import io.totemic.management.access.UnusableFileException;
import io.totemic.node.Instrumentation;
import io.totemic.node.ThisBuild;
import io.totemic.protocol.NodeId;
import io.totemic.spi.NodeServices;
import io.totemic.storage.NoStateDirectoryException;
import io.totemic.storage.StateDirectory;
import io.totemic.totem.link.RevertedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;

/**
 * The settings with which {@code totemic node} runs a node.
 *
 * @param configFile the corosync.conf
 * @param nodeId id of the node; null for the one with an address of this host
 * @param http where HTTP is served
 * @param traceFile file to which the node appends its trace; null for no trace
 * @param service name of the process as a service of its host; null if it is none
 */
public record NodeStart(Path configFile, Long nodeId, ManagementSettings http, Path traceFile, String service) {

    /** The default address for HTTP. */
    public static final String DEFAULT_HTTP = "127.0.0.1:7626";

    private static final Logger MAIN = NodeLoggers.get("totemic.MAIN");
    private static final String NODE = "node";
    private static final String CONFIG = "--config";
    private static final String SHORT_CONFIG = "-c";
    private static final String NODE_ID = "--node-id";
    private static final String HTTP = "--http";
    private static final String TRACE = "--trace";
    private static final String SERVICE = "--service";
    private static final Set<String> OPTIONS = Set.of(CONFIG, NODE_ID, HTTP, TRACE, SERVICE);

    /**
     * Parses {@code node} and its options as {@link NodeCommand} does, provided that each option occurs once and is
     * followed by its value. The classes of picocli are too old for the class data archive: without them, a start takes
     * a twelfth less processor time.
     *
     * @return null for everything else, such as help, errors and other commands, which picocli handles
     */
    public static NodeStart ofPlain(final String[] arguments) {
        if (arguments.length % 2 == 0 || !arguments[0].equals(NODE)) {
            return null;
        }
        final Map<String, String> values = new TreeMap<>();
        for (int i = 1; i < arguments.length; i += 2) {
            final String option = arguments[i].equals(SHORT_CONFIG) ? CONFIG : arguments[i];
            final String value = arguments[i + 1];
            if (!OPTIONS.contains(option)
                    || value.isEmpty()
                    || value.startsWith("-")
                    || !isLiteral(value)
                    || values.put(option, value) != null) {
                return null;
            }
        }
        if (!values.containsKey(CONFIG)) {
            return null;
        }
        try {
            return new NodeStart(
                    Path.of(values.get(CONFIG)),
                    values.containsKey(NODE_ID) ? Long.valueOf(values.get(NODE_ID)) : null,
                    ManagementSettings.parse(values.getOrDefault(HTTP, DEFAULT_HTTP)),
                    values.containsKey(TRACE) ? Path.of(values.get(TRACE)) : null,
                    values.get(SERVICE));
        } catch (final IllegalArgumentException mistake) {
            return null;
        }
    }

    /** Whether picocli would use the value unchanged. */
    private static boolean isLiteral(final String value) {
        return value.indexOf('"') < 0 && !value.startsWith("@");
    }

    /**
     * Runs the node until it terminates. Returns the exit status.
     *
     * @throws InterruptedException if the calling thread is interrupted
     */
    public int run() throws InterruptedException {
        boolean isLogging = false;
        boolean isOnStandardError = false;
        FlightRecorder recorder = null;
        boolean isReverted = false;
        try {
            final ConfigEdition edition = load(configFile);
            final ClusterConfig config = edition.config();
            check(http.access());
            final LocalNode local = LocalNode.of(configFile.toString(), config);
            final NodeId named = nodeId == null ? null : local.named(nodeId);
            // Before syslog is opened, which would hide why native code cannot be loaded.
            final boolean isForClients = service != null && ClientService.checkForService(configFile);
            NodeLogging.configure(config.logging(), service == null ? NodeLogging.PROGRAM : service, System.err);
            isLogging = true;
            isOnStandardError = NodeLogging.isOnStandardError(config.logging());
            final NodeId self = named == null ? local.awaited(MAIN::warn) : named;
            checkPaths(config, self);
            recorder = FlightRecorder.start(
                    StateDirectory.of(config, self), self, config.totem().clusterName());
            NodeLogging.record(recorder);
            followHostReset(config, self);
            return run(edition, self, NodeTrace.open(traceFile, self, config), recorder, isForClients);
        } catch (final StartFailure failure) {
            if (isLogging) {
                failure.getMessage().lines().forEach(MAIN::error);
            }
            if (!isOnStandardError) {
                System.err.println(failure.getMessage());
            }
            isReverted = failure.getCause() instanceof RevertedException reverted && reverted.isNoted();
            return failure.exitStatus();
        } finally {
            if (recorder != null) {
                recorder.close();
            }
            NodeLogging.end();
            if (isReverted) {
                startAgain();
            }
        }
    }

    /** Nothing in a reverted process can be trusted, and it may have no supervisor that starts another one. */
    private static void startAgain() {
        try {
            ThisProcess.startAgain();
        } catch (final IOException | LinkageError refused) {
            System.err.println("The node cannot start itself again: " + refused.getMessage());
        }
    }

    private int run(
            final ConfigEdition edition,
            final NodeId self,
            final NodeTrace trace,
            final FlightRecorder recorder,
            final boolean isForClients)
            throws StartFailure, InterruptedException {
        final ClusterConfig config = edition.config();
        announce(config, self);
        final boolean isLocked = service != null && ServiceProcess.begin(service);
        HangupSignal.watch(NodeLogging::reopen);
        final WatchdogService watchdog = new WatchdogService(ResourcesConfig.of(edition.text()));
        final AtomicReference<RunningNode> running = new AtomicReference<>();
        StateDump.watch(running::get);
        final ShutdownSignal signal = ShutdownSignal.watch(() -> shutDown(watchdog, running, trace, recorder));
        if (service != null) {
            ShutdownSignal.endLikeCorosync(MAIN::warn);
        }
        signal.standBy();
        final ReloadableFile file = new ReloadableFile(configFile, edition);
        file.afterReload(next -> watchdog.configure(ResourcesConfig.of(next.text())));
        final CompletableFuture<String> unserved = new CompletableFuture<>();
        final CompletableFuture<Void> equipped = new CompletableFuture<>();
        try {
            running.set(RunningNode.start(
                    config,
                    self,
                    http,
                    Instrumentation.NONE.withProbe(trace.probeWith(recorder)).withFile(file),
                    (system, totemic) -> {
                        file.change(totemic);
                        serveClients(system, totemic, config, file, isForClients, unserved);
                        Readiness.of(system, totemic)
                                .runAfterBoth(
                                        CompletableFuture.allOf(unserved, equipped),
                                        new ServiceProcess(System.getenv())::reportReady);
                    }));
            if (isForClients && !unserved.join().isEmpty()) {
                running.get().stop();
                throw ClientService.failure(unserved.join());
            }
            if (!config.system().isKeeper()) {
                Voter.start(running.get().totemic());
            }
            watchdog.start(running.get().system(), running.get().totemic());
            if (isLocked) {
                ServiceProcess.keepLaterLibraries();
            }
            equipped.complete(null);
            runUntilEnd(running.get(), watchdog, file);
            // Only after a signal does a node terminate without a failure. The thread of the signal ends the process.
            Thread.currentThread().join(ENDING_BY_SIGNAL_MS);
            return ExitStatus.OK;
        } catch (final StartFailure failure) {
            trace.close();
            if (!signal.disarm()) {
                Thread.currentThread().join(ENDING_BY_SIGNAL_MS);
            }
            throw failure;
        }
    }

    private void checkPaths(final ClusterConfig config, final NodeId self) throws StartFailure {
        try {
            trust(StateDirectory.of(config, self), ExitStatus.STATE_DIRECTORY);
        } catch (final NoStateDirectoryException | UncheckedIOException refused) {
            throw new StartFailure(ExitStatus.STATE_DIRECTORY, refused.getMessage());
        }
        final String configured = config.system().stateDir();
        Optional.ofNullable(System.getenv("STATE_DIRECTORY"))
                .filter(given -> !configured.isEmpty()
                        && !List.of("", configured, StateDirectory.OF_PACKAGE).contains(given))
                .ifPresent(given -> MAIN.warn(
                        "STATE_DIRECTORY={} has no effect, because system.state_dir is {}", given, configured));
        if (traceFile != null) {
            trust(traceFile, ExitStatus.LOGGING);
        }
    }

    private void followHostReset(final ClusterConfig config, final NodeId self) {
        if ("corosync".equals(service) && TrustedPath.isRoot()) {
            HostReset.follow(configFile, StateDirectory.of(config, self), self);
        }
    }

    private static void announce(final ClusterConfig config, final NodeId self) {
        MAIN.info(
                "Starting Totemic {} as node {} of cluster {}",
                ThisBuild.text(),
                self,
                config.totem().clusterName());
        for (final ConfigNotice notice : config.notices()) {
            MAIN.info("{}", notice);
        }
        if (config.logging().targets().syslog().isOn() && !SystemLog.isListening()) {
            MAIN.info("logging.to_syslog: nobody listens at /dev/log; lines go to syslog as soon as somebody does");
        }
    }

    private static int shutDown(
            final WatchdogService watchdog,
            final AtomicReference<RunningNode> running,
            final NodeTrace trace,
            final FlightRecorder recorder) {
        MAIN.info("Node was shut down by a signal");
        // Pacemaker's test lab waits for these words.
        NodeLoggers.get("totemic.SERV").info("Unloading all Corosync service engines.");
        watchdog.stop();
        final RunningNode node = running.get();
        if (node != null) {
            node.stop();
            trace.close();
        }
        recorder.close();
        NodeLogging.end();
        return ExitStatus.OK;
    }

    private static void serveClients(
            final ActorSystem<?> system,
            final Totemic totemic,
            final ClusterConfig config,
            final ReloadableFile file,
            final boolean isForClients,
            final CompletableFuture<String> unserved) {
        if (isForClients) {
            NodeServices.of(totemic).journal().host().requireClients();
        }
        ClientService.serve(system, totemic, config, file).thenAccept(unserved::complete);
    }

    private static void runUntilEnd(final RunningNode node, final WatchdogService watchdog, final ReloadableFile file)
            throws StartFailure, InterruptedException {
        MAIN.info("HTTP on {}", node.httpUrl());
        node.httpsUrl().ifPresent(url -> MAIN.info("HTTPS on {}", url));
        final CompletableFuture<String> outdated = file.whenOutdated().toCompletableFuture();
        final Executor blocking = node.system().dispatchers().lookup(OwnProps.BLOCKING);
        file.whenOutdated().thenRunAsync(watchdog::stop, blocking).thenRunAsync(node::stop, blocking);
        node.awaitEnd();
        if (outdated.isDone()) {
            throw new StartFailure(ExitStatus.CONFIGURATION, outdated.join());
        }
    }

    /** How long the main thread waits for the thread of the signal to end the process. */
    private static final long ENDING_BY_SIGNAL_MS = 15_000;

    private static void trust(final Path path, final int exitStatus) throws StartFailure {
        try {
            TrustedPath.check(path);
        } catch (final IOException refused) {
            throw new StartFailure(exitStatus, path + " cannot be used: " + refused.getMessage());
        }
    }

    /** A certificate or token that cannot be used is an error in the configuration. */
    static void check(final AccessSettings access) throws StartFailure {
        try {
            access.check();
        } catch (final UnusableFileException refused) {
            throw new StartFailure(ExitStatus.CONFIGURATION, refused.getMessage());
        }
    }

    /**
     * Reads the configuration and, if it names one, the key: a key that cannot be read is an error in the
     * configuration.
     *
     * @throws StartFailure with all errors and notices of the file
     */
    static ConfigEdition load(final Path file) throws StartFailure {
        try {
            final String text = ConfigEdition.textOf(file);
            final ParsedConfig parsed = CorosyncConfParser.parse(file.toString(), text);
            final ClusterConfig config = parsed.config()
                    .orElseThrow(() -> new StartFailure(ExitStatus.CONFIGURATION, String.join("\n", parsed.report())));
            if (config.protection().isOn()) {
                config.protection().key().load();
            }
            return new ConfigEdition(file.toString(), text, config);
        } catch (final ConfigException refused) {
            throw new StartFailure(ExitStatus.CONFIGURATION, refused.getMessage());
        } catch (final NoSuchFileException absent) {
            throw new StartFailure(ExitStatus.CONFIGURATION, file + ": there is no such file");
        } catch (final IOException unreadable) {
            throw new StartFailure(ExitStatus.CONFIGURATION, file + ": cannot be read: " + unreadable.getMessage());
        }
    }
}
