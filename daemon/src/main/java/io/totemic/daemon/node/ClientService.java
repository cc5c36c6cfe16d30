/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import io.totemic.TotemicNode;
import io.totemic.config.ClusterConfig;
import io.totemic.config.WrittenKeys;
import io.totemic.daemon.host.TrustedPath;
import io.totemic.daemon.logging.NodeLogging;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.process.ShutdownSignal;
import io.totemic.daemon.process.StartFailure;
import io.totemic.ipc.CorosyncClients;
import io.totemic.ipc.NodeControl;
import io.totemic.ipc.ServedConfiguration;
import io.totemic.log.NodeLoggers;
import io.totemic.threads.ThreadShortage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;

/**
 * Serves programs that use Corosync's client libraries, if that is configured and possible, and logs the outcome in one
 * line.
 */
final class ClientService {

    private static final Logger IPC = NodeLoggers.get("totemic.IPC");
    private static final String KEY = "totemic.corosync_clients";
    private static final WrittenKeys.Value AUTOMATIC = new WrittenKeys.Value(null, "auto");

    private ClientService() {}

    /**
     * Starts serving clients; returns at once. The result tells why they are not served; it is empty if they are.
     */
    static CompletionStage<String> serve(
            final ActorSystem<?> system,
            final TotemicNode node,
            final ClusterConfig config,
            final ReloadableFile configFile) {
        try {
            final SortedMap<String, WrittenKeys.Value> written = WrittenKeys.read(configFile.path());
            final String hindrance =
                    hindrance(written.getOrDefault(KEY, AUTOMATIC).text());
            if (!hindrance.isEmpty()) {
                IPC.info("Clients of Corosync's libraries are not served: {}", hindrance);
                return CompletableFuture.completedFuture(hindrance);
            }
            final ServedConfiguration configuration = new ServedConfiguration(config, written);
            configFile.tellClients(configuration);
            return CorosyncClients.serve(system, node, configuration, new ProcessControl())
                    .handle((done, failure) -> {
                        if (failure == null) {
                            IPC.info("Clients of Corosync's libraries are served");
                            return "";
                        }
                        return refuse(failure instanceof CompletionException ? failure.getCause() : failure);
                    });
        } catch (final IOException unreadable) {
            return CompletableFuture.completedFuture(refuse(unreadable));
        }
    }

    private static String refuse(final Throwable reason) {
        IPC.warn("Clients of Corosync's libraries are not served: {}", reason.getMessage());
        return String.valueOf(reason.getMessage());
    }

    /**
     * Whether a service with this file is there for clients. Checked before the node appears on the ring.
     *
     * @throws StartFailure if it is, and this host cannot serve them
     */
    static boolean checkForService(final Path configFile) throws StartFailure {
        final String wanted;
        try {
            wanted = WrittenKeys.read(configFile).getOrDefault(KEY, AUTOMATIC).text();
        } catch (final IOException unreadable) {
            throw new StartFailure(ExitStatus.CONFIGURATION, configFile + ": cannot be read: " + unreadable);
        }
        if (wanted.equals("no") || !(wanted.equals("yes") || TrustedPath.isRoot())) {
            return false;
        }
        final String hindrance = hindrance(wanted);
        if (!hindrance.isEmpty()) {
            throw failure(hindrance);
        }
        return true;
    }

    /** Ends the start of a service. */
    static StartFailure failure(final String hindrance) {
        return new StartFailure(
                ExitStatus.FATAL,
                "The service cannot serve Corosync's clients: " + hindrance + ". To run without them, set " + KEY
                        + " to no");
    }

    /** Why clients are not served; empty if they can be. */
    private static String hindrance(final String wanted) {
        if (wanted.equals("no")) {
            return KEY + " is no";
        }
        final Optional<String> missing = CorosyncClients.missing();
        if (missing.isPresent()) {
            return missing.get();
        }
        return wanted.equals("yes") || CorosyncClients.isPrivileged()
                ? ""
                : "the node does not run as root, and " + KEY + " is not yes";
    }

    /** Gives clients full control of the process, which belongs to the node alone. */
    private static final class ProcessControl implements NodeControl {
        private volatile boolean isDebugging;

        @Override
        public void logDebugLines(final boolean isOn) {
            isDebugging = isOn;
            ThreadShortage.startWhenPossible(new Thread(this::changeLog, "totemic-debug"));
        }

        private synchronized void changeLog() {
            try {
                NodeLogging.debug(isDebugging);
                IPC.debug("logging.debug is {}", isDebugging ? "on" : "off");
            } catch (final StartFailure refused) {
                IPC.error(refused.getMessage());
            }
        }

        @Override
        public void shutDown() {
            ShutdownSignal.request();
        }

        @Override
        public void kill(final String reason) {
            IPC.error("This node was killed by an operator: {}", reason.isEmpty() ? "no reason given" : reason);
            Runtime.getRuntime().halt(ExitStatus.KILLED);
        }

        @Override
        public boolean reopenLogs() {
            NodeLogging.reopen();
            return true;
        }
    }
}
