/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.Quorum;
import io.totemic.config.NodeConfig;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PartitionForecast;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.PathMatchers;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * {@code GET /cluster/quorum}: the quorum decision and the reason for it. With {@code ?split=1,2|3,4}, also the
 * decision in each part of such a split, which is only calculated.
 */
final class QuorumRoutes extends AllDirectives {

    private final ViewQuestion question;
    private final Quorum quorum;

    QuorumRoutes(final ViewQuestion question, final Quorum quorum) {
        this.question = question;
        this.quorum = quorum;
    }

    Route routes() {
        return path(
                PathMatchers.segment("cluster").slash("quorum"),
                () -> get(() -> parameterOptional("split", split -> completeWithFuture(answer(split)))));
    }

    private CompletionStage<HttpResponse> answer(final Optional<String> split) {
        final List<NodeSet> parts;
        try {
            parts = split.map(QuorumRoutes::parts).orElse(null);
        } catch (final IllegalArgumentException wrong) {
            return CompletableFuture.completedFuture(JsonAnswers.error(StatusCodes.BAD_REQUEST, wrong.getMessage()));
        }
        return question.ask(() -> strangers(parts).thenCompose(unknown -> answer(parts, unknown)), Function.identity());
    }

    private CompletionStage<HttpResponse> answer(final List<NodeSet> parts, final NodeSet strangers) {
        return strangers.isEmpty()
                ? question.offLoop(view(parts)).thenApply(view -> JsonAnswers.of(StatusCodes.OK, view))
                : CompletableFuture.completedFuture(JsonAnswers.error(
                        StatusCodes.BAD_REQUEST, "split has node " + strangers + ", must be nodes of this cluster"));
    }

    /** The nodes in these parts that are neither members nor in the nodelist. */
    private CompletionStage<NodeSet> strangers(final List<NodeSet> parts) {
        if (parts == null) {
            return CompletableFuture.completedFuture(NodeSet.EMPTY);
        }
        final NodeSet named = parts.stream().reduce(NodeSet.EMPTY, NodeSet::plus);
        return quorum.status()
                .thenApply(status -> named.minus(status.members()))
                .thenCompose(absent -> absent.isEmpty()
                        ? CompletableFuture.completedFuture(absent)
                        : question.view()
                                .thenApply(view -> absent.minus(NodeSet.copyOf(view.configured().stream()
                                        .map(NodeConfig::nodeId)
                                        .toList()))));
    }

    private CompletionStage<QuorumStatusView> view(final List<NodeSet> parts) {
        final CompletionStage<List<PartitionForecast>> supposed =
                parts == null ? CompletableFuture.completedFuture(null) : quorum.whatIf(parts);
        return quorum.lease()
                .thenCompose(lease -> quorum.status()
                        .thenCombine(supposed, (status, each) -> QuorumStatusView.of(status, lease, each)));
    }

    /** Parses parts that are separated by bars, and their nodes, which are separated by commas. */
    private static List<NodeSet> parts(final String split) {
        final List<NodeSet> parts = new ArrayList<>();
        NodeSet seen = NodeSet.EMPTY;
        for (final String text : split.split("[|]", -1)) {
            final List<NodeId> nodes = new ArrayList<>();
            for (final String word : text.split(",", -1)) {
                if (!word.strip().matches("[0-9]{1,10}")
                        || Long.parseLong(word.strip()) < 1
                        || Long.parseLong(word.strip()) > NodeId.MAX) {
                    throw new IllegalArgumentException("split is " + split + ", must be ids of nodes as in 1,2|3,4");
                }
                nodes.add(NodeId.of(Long.parseLong(word.strip())));
            }
            final NodeSet part = NodeSet.copyOf(nodes);
            if (!seen.and(part).isEmpty()) {
                throw new IllegalArgumentException(
                        "split has node " + seen.and(part) + " in two parts, must be in one");
            }
            seen = seen.plus(part);
            parts.add(part);
        }
        return parts;
    }
}
