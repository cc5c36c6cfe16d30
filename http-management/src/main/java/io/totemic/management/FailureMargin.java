/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.Quorum;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PartitionForecast;
import io.totemic.protocol.QuorumExplanation;
import io.totemic.protocol.QuorumStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Determines how many members may fail at once, whichever they are, before quorum is lost. */
final class FailureMargin {

    private final Quorum quorum;

    /** The members, those with the most votes first. */
    private final List<NodeId> members;

    private final Function<PartitionForecast, Optional<QuorumExplanation>> decision;

    private FailureMargin(
            final Quorum quorum,
            final QuorumStatus status,
            final Function<PartitionForecast, Optional<QuorumExplanation>> decision) {
        this.quorum = quorum;
        this.decision = decision;
        members = status.nodes().stream()
                .filter(node -> status.members().contains(node.node()))
                .sorted(Comparator.comparingInt(QuorumStatus.Node::votes).reversed())
                .map(QuorumStatus.Node::node)
                .toList();
    }

    /** The number; empty if the node is not quorate or has no quorum provider. */
    static CompletionStage<OptionalInt> of(final Quorum quorum, final QuorumStatus status) {
        return status.verdict().isQuorate() && status.explanation().rule() != QuorumExplanation.Rule.NO_PROVIDER
                ? new FailureMargin(quorum, status, part -> Optional.of(part.atOnce())).above(0)
                : CompletableFuture.completedFuture(OptionalInt.empty());
    }

    /** The number if the quorum device votes for those that remain; empty unless its vote is counted now. */
    static CompletionStage<OptionalInt> withDevice(final Quorum quorum, final QuorumStatus status) {
        return status.verdict().isQuorate() && status.explanation().deviceVotes() > 0
                ? new FailureMargin(quorum, status, PartitionForecast::withDevice).above(0)
                : CompletableFuture.completedFuture(OptionalInt.empty());
    }

    /** The number, given that {@code failed} nodes may fail. */
    private CompletionStage<OptionalInt> above(final int failed) {
        if (failed + 1 >= members.size()) {
            return CompletableFuture.completedFuture(OptionalInt.of(failed));
        }
        final NodeSet rest = NodeSet.copyOf(members.subList(failed + 1, members.size()));
        return quorum.whatIf(List.of(rest))
                .thenCompose(parts -> remainsQuorate(parts)
                        ? above(failed + 1)
                        : CompletableFuture.completedFuture(OptionalInt.of(failed)));
    }

    /** With half of the votes, it depends on which nodes fail. */
    private boolean remainsQuorate(final List<PartitionForecast> parts) {
        return parts.stream()
                .flatMap(part -> decision.apply(part).stream())
                .map(QuorumExplanation::rule)
                .anyMatch(rule -> rule.grants() && rule != QuorumExplanation.Rule.TIE_BREAKER_HERE);
    }
}
