/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.supervision;

import io.totemic.TotemicNode;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.Effects;
import io.totemic.protocol.QuorumLease;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.VerdictChanged;
import io.totemic.supervision.core.QuorumAnswer;
import io.totemic.supervision.core.Supervision;
import io.totemic.supervision.core.SupervisionEffect;
import io.totemic.supervision.core.SupervisionSettings;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;

/** Runs an actor as {@link Supervision} decides, and passes all messages but its own on to it. */
final class SupervisedActor<M> extends AbstractBehavior<SupervisedActor.Command> {

    /** What the user of {@link Supervised} wants for the actor. */
    record Orders<M>(
            Supplier<Behavior<M>> instance, Function<ActorRef<Done>, M> question, M stopMessage, Runnable whenStuck) {}

    sealed interface Command {}

    private record ForInstance(Object message) implements Command {}

    private record LeaseKnown(QuorumLease lease) implements Command {}

    private record NodeFailed(Throwable failure) implements Command {}

    private record VerdictReceived(VerdictChanged verdict) implements Command {}

    private record Answered(ActorRef<Object> instance) implements Command {}

    private record Due() implements Command {}

    /** Wraps the user's messages. Pekko allows {@code transformMessages} once per actor, and the user may need it. */
    static final class Wrapping extends BehaviorInterceptor<Object, Command> {

        Wrapping() {
            super(Object.class);
        }

        @Override
        public Behavior<Command> aroundReceive(
                final TypedActorContext<Object> context, final Object message, final ReceiveTarget<Command> target) {
            return target.apply(context, message instanceof Command own ? own : new ForInstance(message));
        }
    }

    private static final int WAITING_MAX = 1_000;

    private static final Logger SUPERVISOR = NodeLoggers.get("totemic.SUPERVISOR");

    private final String name;
    private final TimerScheduler<Command> timers;
    private final Orders<M> orders;
    private final Supervision core;
    private final Effects<SupervisionEffect> effects = new Effects<>();

    /** Messages for the next instance. */
    private final ArrayDeque<Object> waiting = new ArrayDeque<>();

    private final int waitingMax;

    /** Also the clock of the node, which is virtual in a simulation. */
    private QuorumLease lease;

    private VerdictChanged verdict;
    private ActorRef<Object> instance;

    /** Receives the answers of the instance, so that those of earlier ones are not mistaken for its own. */
    private ActorRef<Done> answers;

    private Occupation occupation;
    private boolean isStopping;
    private int kills;
    private boolean isOver;

    SupervisedActor(
            final ActorContext<Command> context,
            final TimerScheduler<Command> timers,
            final TotemicNode node,
            final SupervisionSettings settings,
            final Orders<M> orders) {
        super(context);
        name = context.getSelf().path().name();
        this.timers = timers;
        this.orders = orders;
        core = new Supervision(settings);
        // Nobody knows how long there will be no quorum, and old requests may do harm.
        waitingMax = settings.isQuorumRequired() ? 0 : WAITING_MAX;
        context.pipeToSelf(
                node.quorum().lease(),
                (known, failure) -> failure == null ? new LeaseKnown(known) : new NodeFailed(failure));
        if (settings.isQuorumRequired()) {
            node.quorum().subscribe(context.messageAdapter(VerdictChanged.class, VerdictReceived::new));
        }
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(ForInstance.class, wrapped -> passOn(wrapped.message()))
                .onMessage(Due.class, due -> advance())
                .onMessage(LeaseKnown.class, known -> {
                    lease = known.lease();
                    return advance();
                })
                .onMessage(NodeFailed.class, failed -> {
                    throw new IllegalStateException("the node cannot be started", failed.failure());
                })
                .onMessage(VerdictReceived.class, received -> {
                    verdict = received.verdict();
                    return onVerdict();
                })
                .onMessage(Answered.class, answered -> {
                    if (answered.instance().equals(instance)) {
                        core.onHeartbeat(lease.nowNs());
                        core.onProbeEnded(0, lease.nowNs());
                    }
                    return advance();
                })
                .onSignal(ChildFailed.class, failed -> onEnded(1, "failed: " + failed.cause()))
                .onSignal(Terminated.class, ended -> onEnded(0, "has stopped"))
                .onSignal(PostStop.class, stopped -> {
                    waiting.forEach(
                            message -> getContext().getSystem().deadLetters().tell(message));
                    return this;
                })
                .build();
    }

    private Behavior<Command> passOn(final Object message) {
        if (instance != null && !isStopping) {
            instance.tell(message);
        } else if (waiting.size() < waitingMax) {
            waiting.addLast(message);
        } else {
            getContext().getSystem().deadLetters().tell(message);
        }
        return this;
    }

    private Behavior<Command> onVerdict() {
        if (lease != null && verdict.verdict().state() == QuorumVerdict.State.NOT_QUORATE) {
            core.onQuorum(answer(), lease.nowNs(), lease.nowNs());
        }
        return lease == null ? this : advance();
    }

    private QuorumAnswer answer() {
        final Duration remaining = lease.remaining();
        if (!remaining.isZero()) {
            return QuorumAnswer.held(remaining.toNanos());
        }
        return verdict != null && verdict.verdict().state() == QuorumVerdict.State.NOT_QUORATE
                ? QuorumAnswer.lost(verdict.status().explanation().sentence())
                : QuorumAnswer.unknown("the node is forming a ring");
    }

    private Behavior<Command> onEnded(final int status, final String how) {
        getContext().stop(answers);
        instance = null;
        core.onEnded(status, how, lease.nowNs(), effects);
        core.onGone(lease.nowNs(), effects);
        return advance();
    }

    private Behavior<Command> advance() {
        core.onTime(lease.nowNs(), effects);
        while (!effects.isEmpty()) {
            effects.drainTo(this::apply);
            core.onTime(lease.nowNs(), effects);
        }
        if (isOver) {
            return Behaviors.stopped();
        }
        final long nowNs = lease.nowNs();
        final long nextNs = core.nextNs(nowNs);
        if (nextNs == Supervision.NEVER_NS) {
            timers.cancel(Due.class);
        } else {
            timers.startSingleTimer(Due.class, new Due(), Duration.ofNanos(Math.max(1, nextNs - nowNs)));
        }
        return this;
    }

    private void apply(final SupervisionEffect effect) {
        if (effect instanceof SupervisionEffect.Start) {
            start();
        } else if (effect instanceof SupervisionEffect.Warn && instance != null) {
            isStopping = true;
            if (orders.stopMessage() == null) {
                getContext().stop(instance);
            } else {
                instance.tell(orders.stopMessage());
            }
        } else if (effect instanceof SupervisionEffect.Kill && instance != null) {
            kill();
        } else if (effect instanceof SupervisionEffect.Probe) {
            instance.tell(
                    orders.question() == null
                            ? new Watched.Heartbeat(answers)
                            : orders.question().apply(answers));
        } else if (effect instanceof SupervisionEffect.AskNode) {
            core.onQuorum(answer(), lease.nowNs(), lease.nowNs());
        } else if (effect instanceof SupervisionEffect.Log line) {
            SUPERVISOR.info("{}: {}", name, line.line());
        } else if (effect instanceof SupervisionEffect.End) {
            isOver = true;
        } else if (effect instanceof SupervisionEffect.GiveUp) {
            throw new IllegalStateException(name + " has failed too often");
        }
    }

    private void start() {
        final Occupation occupationOfInstance = new Occupation();
        occupation = occupationOfInstance;
        kills = 0;
        isStopping = false;
        instance = getContext()
                .spawnAnonymous(Behaviors.intercept(
                        () -> new Watched<>(occupationOfInstance),
                        Behaviors.<M>setup(context -> orders.instance().get())));
        getContext().watch(instance);
        final Answered answered = new Answered(instance);
        final ActorRef<Command> self = getContext().getSelf();
        answers = getContext().spawnAnonymous(Behaviors.receiveMessage(done -> {
            self.tell(answered);
            return Behaviors.same();
        }));
        waiting.forEach(instance::tell);
        waiting.clear();
    }

    private void kill() {
        kills++;
        getContext().stop(instance);
        if (kills == 1) {
            SUPERVISOR.warn(
                    "{}: the actor is interrupted. It is at {}",
                    name,
                    occupation.stack().stream().map(String::valueOf).collect(Collectors.joining(", called by ")));
        }
        occupation.interrupt();
        if (kills == 2) {
            SUPERVISOR.error(
                    "{}: the actor ignores that its thread was interrupted, so it can neither end nor be" + " replaced",
                    name);
            orders.whenStuck().run();
        }
    }
}
