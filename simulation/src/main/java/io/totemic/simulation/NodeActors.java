/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import com.typesafe.config.Config;
import io.totemic.NamePrefix;
import io.totemic.Totemic;
import io.totemic.TotemicNode;
import io.totemic.calls.ApplicationSide;
import io.totemic.calls.ReplicaDispatcher;
import io.totemic.cpg.Cpg;
import io.totemic.cpg.SendLine;
import io.totemic.memory.Headroom;
import io.totemic.node.InventoryGroup;
import io.totemic.node.NodeFacade;
import io.totemic.node.NodeGuardian;
import io.totemic.node.NodeStarter;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;
import io.totemic.protocol.VerdictChanged;
import io.totemic.simulation.user.Owner;
import io.totemic.spi.NodeResources;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The actors of a user on one incarnation of a node, and the node as they see it. They end with the node.
 */
@SuppressWarnings("FutureReturnValueIgnored") // completed on this thread, by callbacks that only record
final class NodeActors {

    /** The heap that a node believes to have. */
    private static final long HEAP_BYTES = 1L << 30;

    private final SimulatedSystem system;
    private final SimulatedNode node;
    private final NodeTasks tasks;
    private final Runnable onLeave;
    private final Runnable onAbandon;
    private final Consumer<NodeView> onView;
    private final TotemicNode totemic;
    private final ActorSystem<?> own;
    private final List<ActorRef<?>> users = new ArrayList<>();
    private RingId ringId;
    private NodeSet members = NodeSet.EMPTY;
    private QuorumVerdict.State verdict = QuorumVerdict.State.PENDING;

    /**
     * For a node that has just been started.
     *
     * @param configured all nodes of the cluster
     * @param onLeave makes the node leave
     * @param onAbandon ends the node without notice
     */
    NodeActors(
            final SimulatedSystem system,
            final SimulatedNode node,
            final NodeSet configured,
            final boolean hasOwnSystem,
            final NodeTasks tasks,
            final Runnable onLeave,
            final Runnable onAbandon,
            final Consumer<NodeView> onView) {
        this.system = system;
        this.node = node;
        this.tasks = tasks;
        this.onLeave = onLeave;
        this.onAbandon = onAbandon;
        this.onView = onView;
        node.actors().forEach(actor -> tasks.ownProtocolActor(node, actor));
        node.whenDead(this::end);
        final NodeId self = node.process().node();
        final CompletableFuture<NodeGuardian.ProtocolActors> doors =
                node.protocolActors().thenApply(this::doors);
        final NodeResources resources = NodeResources.of(node.lives(), configured);
        resources.files().awaitStampOf(node.rosters());
        resources.files().mount(node.replicaFiles(), node.logBytes());
        resources.snapshotThreads(tasks::runBeside);
        resources.headroom(new Headroom(HEAP_BYTES));

        final Config settings = system.shared().settings().config();
        resources.budget().configure(settings, 0);
        resources.prefix(NamePrefix.of(settings.getString(NamePrefix.SETTING)));
        tasks.own(node, resources.registry());
        if (hasOwnSystem) {
            own = system.create(
                    "node-" + self,
                    new Totemic.Setup(created -> new NodeStarter(created, self, doors, node.terminated(), resources)));
            tasks.own(node, own);
        } else {
            own = null;
        }
        totemic = new NodeFacade(() -> self, doors, node.terminated(), applicationSide(), resources);
        // Runs without durable states need not list any files.
        final var _ = CompletableFuture.anyOf(
                        resources.files().whenUsed().toCompletableFuture(),
                        resources.registry().keeping().whenBegun().toCompletableFuture())
                .thenRun(() -> InventoryGroup.attach(
                        totemic, task -> system.scheduling().schedule(InventoryGroup.PATIENCE.toNanos(), task)));
        totemic.quorum()
                .subscribe(machinery(
                        Behaviors.receive(VerdictChanged.class)
                                .onMessage(VerdictChanged.class, this::onVerdict)
                                .build(),
                        "observer"));
    }

    private ApplicationSide applicationSide() {
        return new ApplicationSide() {
            @Override
            public ActorSystem<?> system() {
                return own == null ? system.shared() : own;
            }

            @Override
            public <M> ActorRef<M> spawn(final Behavior<M> behavior, final String name) {
                return NodeActors.this.spawn(behavior, name, false);
            }

            @Override
            public <M> ActorRef<M> spawn(final Behavior<M> behavior, final String name, final Props props) {
                final ActorRef<M> actor = spawn(behavior, name);
                if (own == null && props.equals(ReplicaDispatcher.PROPS)) {
                    tasks.ownOnReplicaDispatcher(node, actor);
                }
                return actor;
            }
        };
    }

    TotemicNode totemic() {
        return totemic;
    }

    NodeView view() {
        return new NodeView(node.process().node(), true, ringId, members, verdict);
    }

    /** The actor system that the node has to itself, if it has one. */
    Optional<ActorSystem<?>> ownSystem() {
        return Optional.ofNullable(own);
    }

    /** Spawns an actor of a user, or of one of Totemic's services. */
    <T> ActorRef<T> spawn(final Behavior<T> behavior, final String name, final boolean isOfUser) {
        final Behavior<T> mortal = Behaviors.intercept(() -> new Observed<>(isOfUser), behavior);
        final ActorRef<T> actor = system.scheduling()
                .watch()
                .within(
                        node,
                        isOfUser,
                        () -> own == null ? system.spawn(mortal, name) : system.spawn(own, mortal, name));
        if (own == null) {
            tasks.own(node, actor);
        }
        users.add(actor);
        return actor;
    }

    private void end() {
        tasks.release();
        users.forEach(system::stopFamily);
        if (own != null) {
            own.terminate();
        }
    }

    private Behavior<VerdictChanged> onVerdict(final VerdictChanged changed) {
        ringId = changed.ringId();
        members = changed.members();
        verdict = changed.verdict().state();
        onView.accept(view());
        return Behaviors.same();
    }

    /**
     * The protocol actors as users address them. Each is wrapped in another actor, and after each message to it the
     * ring loop takes a turn.
     */
    private NodeGuardian.ProtocolActors doors(final NodeGuardian.ProtocolActors protocolActors) {
        final ActorRef<Cpg.Command> cpg = door(protocolActors.cpg(), "cpg-door");
        protocolActors.disks().wire(door(protocolActors.disks().tracker(), "tracker-door"));
        return new NodeGuardian.ProtocolActors(
                machinery(Behaviors.receiveMessage(command -> onCommand(protocolActors, command)), "guardian-door"),
                cpg,
                new SendLine(cpg),
                door(protocolActors.votequorum(), "votequorum-door"),
                protocolActors.membershipTimeout(),
                protocolActors.replicaLimit(),
                protocolActors.ended(),
                protocolActors.lease(),
                protocolActors.calendar(),
                protocolActors.keys(),
                protocolActors.reloads(),
                protocolActors.disks(),
                door(protocolActors.transfers(), "transfers-door"));
    }

    private Behavior<NodeGuardian.Command> onCommand(
            final NodeGuardian.ProtocolActors protocolActors, final NodeGuardian.Command command) {
        if (command instanceof NodeGuardian.Leave leave) {
            // The simulation does this, since it must know that the node leaves.
            node.terminated().thenAccept(leave.left()::complete);
            onLeave.run();
        } else if (command instanceof NodeGuardian.Abandon abandon) {
            node.whenDead(() -> abandon.left().complete(Done.getInstance()));
            onAbandon.run();
        } else {
            protocolActors.guardian().tell(command);
        }
        return Behaviors.same();
    }

    private <T> ActorRef<T> door(final ActorRef<T> actor, final String name) {
        return machinery(
                Behaviors.receiveMessage(command -> {
                    system.scheduling().onPassedOn();
                    actor.tell(command);
                    return Behaviors.same();
                }),
                name);
    }

    private <T> ActorRef<T> machinery(final Behavior<T> behavior, final String name) {
        final ActorRef<T> actor =
                node.spawn(behavior, name + "-" + node.process().node());
        tasks.own(node, actor);
        return actor;
    }

    /**
     * Wraps each actor that is spawned for the node. An exception that gets here was not handled by any supervisor, and
     * is a failure. Pekko would not report it, since nobody is the parent of these actors.
     */
    private final class Observed<T> extends BehaviorInterceptor<T, T> {

        private final boolean isOfUser;

        @SuppressWarnings("unchecked") // passes on every message that its actor accepts
        private Observed(final boolean isOfUser) {
            super((Class<T>) Object.class);
            this.isOfUser = isOfUser;
        }

        @Override
        public Behavior<T> aroundStart(final TypedActorContext<T> context, final PreStartTarget<T> target) {
            return observe(context, () -> target.start(context));
        }

        @Override
        public Behavior<T> aroundReceive(
                final TypedActorContext<T> context, final T message, final ReceiveTarget<T> target) {
            return observe(context, () -> target.apply(context, message));
        }

        @Override
        public Behavior<T> aroundSignal(
                final TypedActorContext<T> context, final Signal signal, final SignalTarget<T> target) {
            // A node that has left stops the user's actors in order. One that has crashed has ended at once.
            final boolean isOrderly = isOfUser && node.phase() == Owner.Phase.STOPPING;
            return signal instanceof PostStop && node.isDead() && !isOrderly
                    ? Behaviors.same()
                    : observe(context, () -> target.apply(context, signal));
        }

        private Behavior<T> observe(final TypedActorContext<T> context, final Supplier<Behavior<T>> turn) {
            try {
                return turn.get();
            } catch (final Throwable failure) {
                tasks.failed(node, context.asJava().getSelf(), failure);
                throw failure;
            }
        }
    }
}
