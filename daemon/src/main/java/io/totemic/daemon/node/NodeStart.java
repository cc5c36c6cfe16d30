/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import io.totemic.Totemic;
import io.totemic.calls.OwnProps;
import io.totemic.config.ClusterConfig;
import io.totemic.config.ConfigEdition;
import io.totemic.config.ResourcesConfig;
import io.totemic.daemon.examination.ClientExamination;
import io.totemic.daemon.examination.Examination;
import io.totemic.daemon.examination.Finding;
import io.totemic.daemon.examination.Findings;
import io.totemic.daemon.examination.PathExamination;
import io.totemic.daemon.examination.Report;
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
import io.totemic.node.Instrumentation;
import io.totemic.node.ThisBuild;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.Shown;
import io.totemic.spi.NodeServices;
import io.totemic.storage.StateDirectory;
import io.totemic.threads.ThreadShortage;
import io.totemic.totem.link.RevertedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.event.Level;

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
            final Report report = new Report();
            // Before syslog is opened, which would hide why native code cannot be loaded.
            final Optional<Examination.Host> examined = examination().ofHost(report);
            report.requireNoRefusal();
            final Examination.Host host = examined.orElseThrow();
            host.memory().orElseThrow().fitHeap();
            final ClusterConfig config = host.edition().config();
            final LocalNode local = LocalNode.of(configFile.toString(), config);
            final NodeId named = nodeId == null ? null : local.named(nodeId);
            NodeLogging.configure(config.logging(), service == null ? NodeLogging.PROGRAM : service, System.err);
            isLogging = true;
            isOnStandardError = NodeLogging.isOnStandardError(config.logging());
            final NodeId self = named == null ? local.awaited(MAIN::warn) : named;
            examination().ofStateDirectory(config, self, report);
            examineTrace(report);
            report.requireNoRefusal();
            recorder = FlightRecorder.start(
                    StateDirectory.of(config, self), self, config.totem().clusterName());
            NodeLogging.record(recorder);
            followHostReset(config, self);
            final NodeTrace trace = NodeTrace.open(traceFile, self, config);
            announce(host.edition(), self, report);
            return run(host.edition(), self, trace, recorder, host.isForClients());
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
                throw ClientExamination.failure(unserved.join());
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

    Examination examination() {
        return new Examination(configFile, http.access(), service != null);
    }

    void examineTrace(final Findings findings) {
        if (traceFile != null) {
            new PathExamination(findings).examineTrace(traceFile);
        }
    }

    private void followHostReset(final ClusterConfig config, final NodeId self) {
        if ("corosync".equals(service) && TrustedPath.isRoot()) {
            HostReset.follow(configFile, StateDirectory.of(config, self), self);
        }
    }

    private void announce(final ConfigEdition edition, final NodeId self, final Report report) {
        final ClusterConfig config = edition.config();
        MAIN.info(
                "Starting Totemic {} as node {} of cluster {}",
                ThisBuild.text(),
                self,
                config.totem().clusterName());
        report.remarks().forEach(NodeStart::log);
        // A name server may take long, and the ring does not wait for it.
        ThreadShortage.startWhenPossible(Thread.ofPlatform()
                .name("totemic-addresses")
                .daemon()
                .unstarted(() -> examination().ofAddresses(edition, self, NodeStart::log)));
        if (config.logging().targets().syslog().isOn() && !SystemLog.isListening()) {
            MAIN.info("logging.to_syslog: nobody listens at /dev/log; lines go to syslog as soon as somebody does");
        }
    }

    private static void log(final Finding finding) {
        MAIN.atLevel(finding.weight() == Finding.Weight.NOTE ? Level.INFO : Level.WARN)
                .log(Shown.text(finding.sentence()));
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
}
