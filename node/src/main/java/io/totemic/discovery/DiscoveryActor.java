/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.discovery;

import io.totemic.discovery.core.ClusterState;
import io.totemic.discovery.core.NodeDiscovery;
import io.totemic.discovery.core.NodelistChange;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.ReloadResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;

/** Asks DNS for the nodes of the cluster at an interval: starts the node when they are there, and then follows them. */
public final class DiscoveryActor extends AbstractBehavior<DiscoveryActor.Command> {

    /** The messages of this actor. */
    public sealed interface Command {}

    /** The node has terminated, or will not be started. */
    public record Stop() implements Command {}

    private record Ask() implements Command {}

    private record Answered(SortedMap<NodeId, String> nodes, Optional<NodeId> self, boolean knowsCluster)
            implements Command {}

    /** Nothing can be done until the next interval. */
    private record Failed(String why) implements Command {}

    private record Started() implements Command {}

    private record StateSeen(SortedMap<NodeId, String> nodes, ClusterState state) implements Command {}

    private record ProposalEnded(ReloadResult result) implements Command {}

    private static final Logger CFG = NodeLoggers.get("totemic.CFG");

    private final TimerScheduler<Command> timers;
    private final DiscoverySettings settings;
    private final NodeLookup lookup;
    private final DiscoveredNode node;
    private final Executor blocking;
    private NodeDiscovery core;
    private boolean isStarted;
    private String said = "";

    /** The behaviour for one node, which is started by it. */
    public static Behavior<Command> create(final DiscoverySettings settings, final DiscoveredNode node) {
        return create(settings, new DnsLookup(settings), node);
    }

    static Behavior<Command> create(
            final DiscoverySettings settings, final NodeLookup lookup, final DiscoveredNode node) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new DiscoveryActor(context, timers, settings, lookup, node)));
    }

    private DiscoveryActor(
            final ActorContext<Command> context,
            final TimerScheduler<Command> timers,
            final DiscoverySettings settings,
            final NodeLookup lookup,
            final DiscoveredNode node) {
        super(context);
        this.timers = timers;
        this.settings = settings;
        this.lookup = lookup;
        this.node = node;
        blocking =
                context.getSystem().dispatchers().lookup(DispatcherSelector.fromConfig("totemic.blocking-dispatcher"));
        context.getSelf().tell(new Ask());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Ask.class, ask -> {
                    final boolean isFirst = !isStarted;
                    getContext()
                            .pipeToSelf(
                                    CompletableFuture.supplyAsync(() -> answer(isFirst), blocking),
                                    (answer, failure) -> failure == null ? answer : failed(failure));
                    return this;
                })
                .onMessage(Answered.class, this::onAnswer)
                .onMessage(Failed.class, failed -> {
                    say(failed.why());
                    return again();
                })
                .onMessage(Started.class, started -> {
                    isStarted = true;
                    return again();
                })
                .onMessage(StateSeen.class, this::onState)
                .onMessage(ProposalEnded.class, ended -> {
                    if (ended.result() instanceof ReloadResult.Refused) {
                        // Each node has logged why.
                        core.onRefused();
                    } else if (ended.result() instanceof ReloadResult.Made) {
                        core.onMade();
                    }
                    return again();
                })
                .onMessage(Stop.class, stop -> Behaviors.stopped())
                .build();
    }

    private Command answer(final boolean isFirst) {
        try {
            final SortedMap<NodeId, String> nodes = lookup.nodes();
            final Optional<NodeId> self = isFirst ? node.selfIn(nodes) : Optional.empty();
            return new Answered(nodes, self, self.filter(node::knowsCluster).isPresent());
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static Command failed(final Throwable failure) {
        final Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return new Failed(
                "The nodes cannot be looked up: " + (cause instanceof UncheckedIOException ? cause.getCause() : cause));
    }

    private Behavior<Command> again() {
        timers.startSingleTimer(new Ask(), settings.interval());
        return this;
    }

    /** Logs what has not just been logged. */
    private void say(final String sentence) {
        if (!sentence.equals(said)) {
            said = sentence;
            CFG.warn(sentence);
        }
    }

    private Behavior<Command> onAnswer(final Answered answer) {
        if (isStarted) {
            getContext()
                    .pipeToSelf(
                            node.state(),
                            (state, failure) ->
                                    failure == null ? new StateSeen(answer.nodes(), state) : failed(failure));
            return this;
        }
        if (answer.self().isPresent()) {
            final NodeId self = answer.self().get();
            core = new NodeDiscovery(self, settings.initialNodes());
            if (core.canStart(answer.nodes(), answer.knowsCluster())) {
                CFG.info("{} lists nodes {}", settings.name(), answer.nodes());
                if (!answer.knowsCluster() && answer.nodes().size() >= 2 * settings.initialNodes()) {
                    CFG.warn(
                            "initial-nodes is {}, and {} are listed. If this is the first start of the cluster,"
                                    + " two clusters may form: set it to more than half of the first nodes",
                            settings.initialNodes(),
                            answer.nodes().size());
                }
                getContext()
                        .pipeToSelf(
                                node.start(self, NodeDiscovery.firstNodes(answer.nodes())),
                                (started, failure) -> failure == null ? new Started() : new Stop());
                return this;
            }
        }
        say("Waiting until " + settings.name() + " lists "
                + (answer.self().isPresent()
                        ? settings.initialNodes() + " nodes, not only " + answer.nodes()
                        : "this node besides " + answer.nodes()));
        return again();
    }

    private Behavior<Command> onState(final StateSeen seen) {
        said = "";
        final Optional<NodelistChange> change = core.onAnswer(seen.nodes(), seen.state());
        if (change.isEmpty()) {
            return again();
        }
        if (!change.get().isForAll()) {
            node.changeAlone(seen.state(), change.get().nodes());
            return again();
        }
        getContext()
                .pipeToSelf(
                        node.propose(change.get().nodes()),
                        (result, failure) -> failure == null ? new ProposalEnded(result) : failed(failure));
        return this;
    }
}
