/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.TotemicNode;
import io.totemic.ipc.core.ClientError;
import io.totemic.ipc.core.QuorumNews;
import io.totemic.ipc.core.tool.ClusterNames;
import io.totemic.ipc.core.tool.QuorumReport;
import io.totemic.ipc.core.tool.QuorumRequest;
import io.totemic.ipc.core.tool.ToolAnswer;
import io.totemic.ipc.core.tool.UncountedReport;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.VerdictChanged;
import io.totemic.protocol.VoteChange;
import io.totemic.quorum.VoteQuorum;
import io.totemic.spi.NodeServices;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Answers calls of {@code corosync-quorumtool}. */
final class QuorumTool implements Tool {

    /** The format of {@code ctime} in C. */
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss yyyy", Locale.ROOT);

    private final TotemicNode node;
    private final Supplier<ClusterNames> names;
    private final QuorumNews news;
    private final VoteChanges changes;

    /** {@code news} has a decision before the first call. */
    QuorumTool(final TotemicNode node, final Supplier<ClusterNames> names, final QuorumNews news) {
        this.node = node;
        this.names = names;
        this.news = news;
        changes = new VoteChanges(node);
    }

    @Override
    public CompletionStage<ToolAnswer> answer(final List<String> arguments) {
        final QuorumRequest request = QuorumRequest.parse(arguments);
        if (request instanceof QuorumRequest.Answered answered) {
            return CompletableFuture.completedFuture(answered.answer());
        }
        if (request instanceof QuorumRequest.Monitor) {
            return null;
        }
        if (!news.isCounted()) {
            return CompletableFuture.completedFuture(UncountedReport.of(news.status(), names.get(), request));
        }
        if (request instanceof QuorumRequest.SetVotes set) {
            final int nodeId = set.nodeId() == 0 ? node.self().value() : set.nodeId();
            return changes.setVotes(nodeId, set.votes())
                    .thenApply(result -> answer(
                            result,
                            "Unable to set votes " + set.votes() + " for nodeid: " + Integer.toUnsignedString(nodeId),
                            ""));
        }
        if (request instanceof QuorumRequest.SetExpectedVotes set) {
            final CompletionStage<VoteChange> change = changes.expect(set.votes());
            return VoteChanges.errorOf(change)
                    .thenCombine(
                            change.handle((made, failure) -> reasonOf(made)),
                            (result, reason) -> answer(result, "Unable to set expected votes", reason));
        }
        if (request instanceof QuorumRequest.Show show) {
            return CompletableFuture.completedFuture(report(news.status(), show));
        }
        final String name = news.status().device().name();
        return NodeServices.of(node)
                .<VoteQuorum.DeviceAnswer>askQuorum(replyTo -> new VoteQuorum.UnregisterDevice(name, replyTo))
                .thenApply(answer -> ToolAnswer.of(""));
    }

    @Override
    public Behavior<VerdictChanged> watch(final List<String> arguments, final Consumer<ToolAnswer> printer) {
        return QuorumRequest.parse(arguments) instanceof QuorumRequest.Monitor monitor
                ? monitor(monitor.show(), printer)
                : null;
    }

    private Behavior<VerdictChanged> monitor(final QuorumRequest.Show show, final Consumer<ToolAnswer> printer) {
        return Behaviors.setup(context -> {
            if (!news.isCounted()) {
                printer.accept(ToolAnswer.of("\nQuorum is not configured - cannot monitor\n"));
                printer.accept(UncountedReport.of(news.status(), names.get(), show));
                return Behaviors.stopped();
            }
            final QuorumNews seen = new QuorumNews();
            node.quorum().subscribe(context.getSelf());
            return Behaviors.receiveMessage(changed -> {
                if (seen.take(changed.status()) && (seen.isChanged() || seen.isExpectationChanged())) {
                    printer.accept(ToolAnswer.of(report(seen.status(), show).output()
                            + (show.format().isJson() ? "" : "\n")));
                }
                return Behaviors.same();
            });
        });
    }

    private ToolAnswer report(final QuorumStatus status, final QuorumRequest.Show show) {
        return QuorumReport.of(status, names.get(), show, DATE.format(ZonedDateTime.now(ZoneId.systemDefault())));
    }

    /** A line that follows Corosync's own, which names neither cause nor remedy. */
    private static String reasonOf(final VoteChange change) {
        return change instanceof VoteChange.Refused refused ? "Reason: " + refused.rule() + "\n" : "";
    }

    private static ToolAnswer answer(final ClientError result, final String failure, final String reason) {
        return result == ClientError.OK
                ? ToolAnswer.of("")
                : ToolAnswer.failed(failure + ": CS_ERR_" + result + "\n" + reason);
    }
}
