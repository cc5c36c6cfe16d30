/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.TotemicNode;
import io.totemic.protocol.AgreedRoster;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.VerdictChanged;
import io.totemic.quorum.VoteQuorum;
import io.totemic.spi.NodeServices;
import io.totemic.storage.LifeStore;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Notes which durable states the cluster has, whenever this node lacks such a note and all nodes are on one ring. A
 * majority that has such a note can later tell that a state is new, and need not wait for the other nodes.
 *
 * <p>Source: {@code docs/decisions/0133-a-majority-begins-a-state.md}.
 */
final class CensusActor extends AbstractBehavior<CensusActor.Command> {

    /** Nodes join the group of files some time after the ring, and destroying a state voids the census. */
    private static final Duration ASKED_AGAIN_AFTER = Duration.ofSeconds(1);

    sealed interface Command {}

    private record Counted(QuorumStatus status) implements Command {}

    private record NodeEnded() implements Command {}

    private record Due() implements Command {}

    private record Told(AgreedRoster roster, Optional<SortedSet<String>> files) implements Command {}

    private final TimerScheduler<Command> timers;
    private final NodeServices services;
    private final InventoryGroup inventory;

    /** Empty unless all nodes of a settled roster are on the ring. */
    private Optional<AgreedRoster> complete = Optional.empty();

    private boolean isAsking;

    static Behavior<Command> create(final TotemicNode node, final InventoryGroup inventory) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new CensusActor(context, timers, node, inventory)));
    }

    private CensusActor(
            final ActorContext<Command> context,
            final TimerScheduler<Command> timers,
            final TotemicNode node,
            final InventoryGroup inventory) {
        super(context);
        this.timers = timers;
        this.inventory = inventory;
        services = NodeServices.of(node);
        final ActorRef<Command> self = context.getSelf();
        services.users().onEnd(() -> self.tell(new NodeEnded()));
        services.tellQuorum(new VoteQuorum.SubscribeToRosters(
                context.messageAdapter(VerdictChanged.class, changed -> new Counted(changed.status()))));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Counted.class, counted -> onCounted(counted.status))
                .onMessage(Due.class, due -> askIfDue())
                .onMessage(Told.class, this::onTold)
                .onMessage(NodeEnded.class, ended -> Behaviors.stopped())
                .build();
    }

    private Behavior<Command> onCounted(final QuorumStatus status) {
        complete = Optional.of(status.roster())
                .filter(roster -> status.verdict().isQuorate()
                        && roster.isSettled()
                        && roster.nodes().size() > 2
                        && roster.nodes().isSubsetOf(status.members()));
        if (complete.isEmpty()) {
            timers.cancelAll();
        } else if (!timers.isTimerActive(new Due())) {
            timers.startTimerWithFixedDelay(new Due(), ASKED_AGAIN_AFTER);
        }
        return askIfDue();
    }

    private Behavior<Command> askIfDue() {
        if (!isAsking && complete.filter(this::lacksCensus).isPresent()) {
            isAsking = true;
            final AgreedRoster roster = complete.get();
            getContext()
                    .pipeToSelf(
                            inventory.filesOf(roster.nodes()),
                            (files, failure) -> new Told(roster, failure == null ? files : Optional.empty()));
        }
        return this;
    }

    private boolean lacksCensus(final AgreedRoster roster) {
        return services.resources()
                .lives()
                .census()
                .filter(last -> last.cluster().equals(roster.cluster()) && last.roster() == roster.number())
                .isEmpty();
    }

    private Behavior<Command> onTold(final Told told) {
        isAsking = false;
        told.files.ifPresent(files -> services.resources()
                .lives()
                .store(Optional.of(new LifeStore.Census(told.roster.cluster(), told.roster.number(), files))));
        return this;
    }
}
