/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import io.totemic.TotemicNode;
import io.totemic.config.ClusterConfig;
import io.totemic.config.WrittenKeys;
import io.totemic.daemon.examination.ClientExamination;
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
            final String hindrance = ClientExamination.of(written).hindrance().orElse("");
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
