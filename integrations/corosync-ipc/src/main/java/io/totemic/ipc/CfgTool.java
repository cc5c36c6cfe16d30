/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.cfg.Cfg;
import io.totemic.cfg.core.ShutdownKind;
import io.totemic.ipc.core.ClientError;
import io.totemic.ipc.core.tool.CfgOutcome;
import io.totemic.ipc.core.tool.CfgReport;
import io.totemic.ipc.core.tool.CfgRequest;
import io.totemic.ipc.core.tool.ClusterLink;
import io.totemic.ipc.core.tool.ToolAnswer;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.Scheduler;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/** Answers calls of {@code corosync-cfgtool}. */
final class CfgTool implements Tool {

    /** Longer than the vote of clients on a shutdown. */
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(15);

    private final CfgConnection.Surroundings surroundings;
    private final String transport;
    private final Scheduler scheduler;

    /** {@code transport} is the configured {@code totem.transport}. */
    CfgTool(final CfgConnection.Surroundings surroundings, final String transport, final Scheduler scheduler) {
        this.surroundings = surroundings;
        this.transport = transport;
        this.scheduler = scheduler;
    }

    @Override
    public CompletionStage<ToolAnswer> answer(final List<String> arguments) {
        final CfgRequest request = CfgRequest.parse(arguments);
        if (request instanceof CfgRequest.Answered answered) {
            return CompletableFuture.completedFuture(answered.answer());
        }
        if (request instanceof CfgRequest.ShowLinks wanted) {
            return links().thenApply(links -> CfgReport.links(links, wanted));
        }
        if (request instanceof CfgRequest.ShowNodes wanted) {
            return links().thenApply(links -> CfgReport.nodes(links, wanted));
        }
        if (request instanceof CfgRequest.ShowAddress wanted) {
            return links().thenApply(links -> CfgReport.address(links, wanted));
        }
        if (request instanceof CfgRequest.Reload) {
            return NodeServices.of(surroundings.node()).reload().thenApply(CfgOutcome::ofReload);
        }
        return done(request).thenApply(result -> CfgOutcome.of(request, result));
    }

    private CompletionStage<List<ClusterLink>> links() {
        return surroundings
                .node()
                .view()
                .thenApply(view -> surroundings
                        .configuration()
                        .links(transport, view.membership().members()));
    }

    /** Carries out an action. */
    private CompletionStage<ClientError> done(final CfgRequest action) {
        if (action instanceof CfgRequest.Kill kill) {
            return surroundings.commands().kill(kill.nodeId(), "Killed by corosync-cfgtool");
        }
        if (action instanceof CfgRequest.ShutDown shutDown) {
            final ShutdownKind kind = shutDown.isForced() ? ShutdownKind.REGARDLESS : ShutdownKind.REQUEST;
            return AskPattern.<Cfg.Command, Cfg.Notification>ask(
                            surroundings.vote(),
                            client -> new Cfg.TryShutdown(client, kind),
                            SHUTDOWN_TIMEOUT,
                            scheduler)
                    .thenApply(said -> CfgConnection.errorOf(((Cfg.Answered) said).answer()));
        }
        final boolean isDone = action instanceof CfgRequest.ReopenLogs
                && surroundings.control().reopenLogs();
        return CompletableFuture.completedFuture(isDone ? ClientError.OK : ClientError.NOT_SUPPORTED);
    }
}
