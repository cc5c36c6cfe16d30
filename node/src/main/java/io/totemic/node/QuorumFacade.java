/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.Quorum;
import io.totemic.config.ClusterConfig;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PartitionForecast;
import io.totemic.protocol.QuorumLease;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.VerdictChanged;
import io.totemic.protocol.VoteChange;
import io.totemic.quorum.VoteQuorum;
import io.totemic.settings.NodeSettings;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** Sends requests to the votequorum actor. Each answer goes to a temporary actor, off the ring loop. */
final class QuorumFacade implements Quorum {

    private final NodeRequests requests;
    private final Supplier<NodeId> self;

    QuorumFacade(final Supplier<NodeId> self, final NodeRequests requests) {

        this.self = self;
        this.requests = requests;
    }

    @Override
    public CompletionStage<QuorumLease> lease() {
        return requests.protocolActors().thenApply(NodeGuardian.ProtocolActors::lease);
    }

    @Override
    public CompletionStage<QuorumStatus> status() {
        return ask(VoteQuorum.GetStatus::new);
    }

    @Override
    public CompletionStage<Done> subscribe(final ActorRef<VerdictChanged> subscriber) {
        return tell(new VoteQuorum.Subscribe(Objects.requireNonNull(subscriber, "subscriber")));
    }

    CompletionStage<Done> tell(final VoteQuorum.Command command) {
        return requests.protocolActors().thenApply(started -> {
            started.votequorum().tell(command);
            return Done.getInstance();
        });
    }

    @Override
    public CompletionStage<VoteChange> setExpectedVotes(final int votes) {
        return ask(replyTo -> new VoteQuorum.SetExpectedVotes(votes, replyTo));
    }

    @Override
    public CompletionStage<VoteChange> setVotes(final NodeId node, final int votes) {
        Objects.requireNonNull(node, "node");
        return ask(replyTo -> new VoteQuorum.SetVotes(node, votes, replyTo));
    }

    @Override
    public CompletionStage<VoteChange> cancelWaitForAll() {
        return ask(VoteQuorum.CancelWaitForAll::new);
    }

    @Override
    public CompletionStage<Done> reload(final ClusterConfig config) {
        return requests.protocolActors()
                .thenCompose(started -> this.<VoteQuorum.ReloadAnswer>ask(
                        replyTo -> new VoteQuorum.Reload(NodeSettings.quorumSettings(config, self.get()), replyTo)))
                .thenApply(answer -> {
                    if (answer.refusal().isPresent()) {
                        throw new IllegalArgumentException(answer.refusal().get());
                    }
                    return Done.getInstance();
                });
    }

    /** See {@link io.totemic.spi.NodeServices#refusalOf}. */
    CompletionStage<Optional<String>> refusalOf(final ClusterConfig next) {
        return requests.protocolActors()
                .thenCompose(started -> this.<VoteQuorum.ReloadAnswer>ask(
                        replyTo -> new VoteQuorum.CheckReload(NodeSettings.quorumSettings(next, self.get()), replyTo)))
                .thenApply(VoteQuorum.ReloadAnswer::refusal);
    }

    @Override
    public CompletionStage<List<PartitionForecast>> whatIf(final List<NodeSet> parts) {
        NodeSet seen = NodeSet.EMPTY;
        for (final NodeSet part : parts) {
            if (part.isEmpty() || !seen.and(part).isEmpty()) {
                return CompletableFuture.failedFuture(new IllegalArgumentException(
                        part.isEmpty()
                                ? "a part has no nodes"
                                : "nodes " + seen.and(part) + " are in two parts, must be in one"));
            }
            seen = seen.plus(part);
        }
        return this.<VoteQuorum.Forecast>ask(replyTo -> new VoteQuorum.WhatIf(List.copyOf(parts), replyTo))
                .thenApply(VoteQuorum.Forecast::parts);
    }

    <T> CompletionStage<T> ask(final Function<ActorRef<T>, VoteQuorum.Command> question) {
        return requests.ask(
                "totemic-quorum-question",
                (started, asker) -> started.votequorum().tell(question.apply(asker)));
    }
}
