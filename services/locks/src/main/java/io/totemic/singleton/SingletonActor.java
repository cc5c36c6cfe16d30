/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.singleton;

import io.totemic.TotemicNode;
import io.totemic.calls.NodeUsers;
import io.totemic.calls.WholeSteps;
import io.totemic.lock.engine.SingletonLock;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.Effects;
import io.totemic.protocol.QuorumLease;
import io.totemic.replicated.Place;
import io.totemic.replicated.Role;
import io.totemic.singleton.ClusterSingleton.Command;
import io.totemic.singleton.ClusterSingleton.GetStatus;
import io.totemic.singleton.ClusterSingleton.HandOver;
import io.totemic.singleton.ClusterSingleton.Status;
import io.totemic.singleton.ClusterSingleton.Tell;
import io.totemic.singleton.SingletonSignal.DepartureOver;
import io.totemic.singleton.SingletonSignal.InLineAgain;
import io.totemic.singleton.SingletonSignal.InstanceEnded;
import io.totemic.singleton.SingletonSignal.LockChanged;
import io.totemic.singleton.SingletonSignal.LockReceived;
import io.totemic.singleton.SingletonSignal.NodeLeaving;
import io.totemic.singleton.core.Instance;
import io.totemic.singleton.core.InstanceEffect;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DeathPactException;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;

/**
 * Acquires the lock of the singleton on one node and runs the instance while the node has it. Applies the effects of
 * {@link Instance}.
 */
final class SingletonActor<M> extends AbstractBehavior<Command<M>> {

    private static final Duration IN_LINE_AGAIN_AFTER = Duration.ofSeconds(1);

    /** After this time, a leaving node waits only for its instance, not for the cluster to take note. */
    private static final Duration DEPARTURE = Duration.ofSeconds(2);

    private static final Logger SINGLETON = NodeLoggers.get("totemic.SINGLETON");

    private final String name;
    private final ActorRef<SingletonLock.Command> lock;
    private final ActorRef<SingletonLock.Event> owner;
    private final Function<Place, Behavior<M>> behavior;
    private final CompletableFuture<QuorumLease> lease;
    private final Instance<Place> core = new Instance<>();
    private final Effects<InstanceEffect<Place>> effects = new Effects<>();
    private ActorRef<M> instance;
    private Place token = Place.NONE;
    private long droppedMessages;
    private ClusterSingleton.Lock lockState = new ClusterSingleton.Lock(Role.SUSPENDED, null, 0);
    private final NodeUsers.User user;
    private boolean isAwaited;
    private boolean isDepartureOver;
    private boolean isOutOfLine;
    private boolean isNodeLeaving;
    private boolean isOver;

    static <M> Behavior<Command<M>> create(
            final TotemicNode node,
            final String name,
            final Behavior<SingletonLock.Command> lock,
            final Function<Place, Behavior<M>> instance) {
        return WholeSteps.only(Behaviors.setup(context -> new SingletonActor<>(context, node, name, lock, instance)));
    }

    private SingletonActor(
            final ActorContext<Command<M>> context,
            final TotemicNode node,
            final String name,
            final Behavior<SingletonLock.Command> lock,
            final Function<Place, Behavior<M>> behavior) {
        super(context);
        this.name = name;
        this.behavior = behavior;
        lease = node.quorum().lease().toCompletableFuture();
        // A child would stop together with the instance, and pass the lock on while that is still in a step.
        this.lock = node.services().spawn(lock, "totemic-singleton-lock");
        // The instance must not run without its lock: this actor stops when the lock actor stops.
        context.watch(this.lock);
        owner = context.messageAdapter(SingletonLock.Event.class, LockReceived::new);
        this.lock.tell(
                new SingletonLock.Subscribe(context.messageAdapter(SingletonLock.State.class, LockChanged::new)));
        this.lock.tell(new SingletonLock.Acquire(owner));
        final ActorRef<Command<M>> self = context.getSelf();
        final Runnable leave = () -> self.tell(new NodeLeaving<>());
        user = NodeServices.of(node).users().add(leave, leave);
    }

    @Override
    public Receive<Command<M>> createReceive() {
        return newReceiveBuilder()
                .onAnyMessage(this::onMessage)
                .onSignal(Terminated.class, signal -> onLockEnded())
                .onSignal(PostStop.class, signal -> onEnd())
                .onSignal(PreRestart.class, signal -> onEnd())
                .build();
    }

    /** A supervisor might resume this actor, and so the instance is stopped before the failure. */
    private Behavior<Command<M>> onLockEnded() {
        Optional.ofNullable(instance).ifPresent(getContext()::stop);
        throw new DeathPactException(lock.unsafeUpcast());
    }

    private Behavior<Command<M>> onEnd() {
        getContext().unwatch(lock);
        lock.tell(SingletonLock.stopAfter(Optional.ofNullable(instance)));
        user.close();
        return this;
    }

    private Behavior<Command<M>> onMessage(final Command<M> message) {
        if (message instanceof Tell<M> tell) {
            onTell(tell.message());
        } else if (message instanceof LockReceived<M> received) {
            onLock(received.event());
        } else if (message instanceof LockChanged<M> changed) {
            final SingletonLock.State state = changed.state();
            lockState = new ClusterSingleton.Lock(state.role(), state.holder(), state.waiting());
        } else if (message instanceof InstanceEnded<M>) {
            instance = null;
            core.onEnded(effects);
        } else if (message instanceof HandOver<M>) {
            isNodeLeaving = false;
            isOver = isOutOfLine;
            core.onHandOver(effects);
        } else if (message instanceof NodeLeaving<M>) {
            isNodeLeaving = true;
            isAwaited = true;
            getContext().scheduleOnce(DEPARTURE, getContext().getSelf(), new DepartureOver<>());
            core.onHandOver(effects);
        } else if (message instanceof DepartureOver<M>) {
            isDepartureOver = true;
        } else if (message instanceof InLineAgain<M>) {
            lock.tell(new SingletonLock.Acquire(owner));
        } else if (message instanceof GetStatus<M> get) {
            get.replyTo().tell(new Status(core.isRunning(), token, droppedMessages, lockState));
        }
        effects.drainTo(this::apply);
        if (isAwaited && instance == null && (isDepartureOver || isOutOfLine || lockState.role() != Role.SERVING)) {
            user.letGo();
        }
        return isOver ? Behaviors.stopped() : this;
    }

    private void onTell(final M message) {
        if (core.isRunning()) {
            instance.tell(message);
        } else {
            droppedMessages++;
        }
    }

    private void onLock(final SingletonLock.Event event) {
        if (event instanceof SingletonLock.Granted granted) {
            core.onGranted(granted.token(), effects);
        } else if (event instanceof SingletonLock.Suspended) {
            core.onSuspended(effects);
        } else if (event instanceof SingletonLock.Lost) {
            core.onLost(effects);
        } else if (event instanceof SingletonLock.Released) {
            core.onReleased(effects);
        }
    }

    private void apply(final InstanceEffect<Place> effect) {
        if (effect instanceof InstanceEffect.Start<Place> start) {
            token = start.token();
            SINGLETON.info("{}: starts on this node, token {}", name, token);
            // The function of the application runs in the instance, where it may be slow or fail.
            instance = getContext()
                    .spawnAnonymous(Behaviors.intercept(
                            () -> new UnderLease<M>(name, lease),
                            Behaviors.setup(own -> behavior.apply(start.token()))));
            getContext().watchWith(instance, new InstanceEnded<>());
        } else if (effect instanceof InstanceEffect.Stop<Place>) {
            SINGLETON.info("{}: stops on this node", name);
            getContext().stop(instance);
        } else if (effect instanceof InstanceEffect.Acquire<Place>) {
            lock.tell(new SingletonLock.Acquire(owner));
        } else if (effect instanceof InstanceEffect.AcquireLater<Place>) {
            getContext().scheduleOnce(IN_LINE_AGAIN_AFTER, getContext().getSelf(), new InLineAgain<>());
        } else if (effect instanceof InstanceEffect.Release<Place>) {
            lock.tell(new SingletonLock.Release(owner));
        } else if (effect instanceof InstanceEffect.End<Place>) {
            isOutOfLine = true;
            isOver = !isNodeLeaving;
        }
    }
}
