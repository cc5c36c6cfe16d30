/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.singleton;

import io.totemic.TotemicNode;
import io.totemic.calls.WholeSteps;
import io.totemic.lock.Candidate;
import io.totemic.lock.LockEngine;
import io.totemic.lock.Office;
import io.totemic.lock.engine.LockType;
import io.totemic.log.NodeLoggers;
import io.totemic.replicated.Place;
import io.totemic.singleton.ClusterSingleton.Command;
import io.totemic.singleton.ClusterSingleton.GetStatus;
import io.totemic.singleton.ClusterSingleton.HandOver;
import io.totemic.singleton.ClusterSingleton.Status;
import io.totemic.singleton.ClusterSingleton.Tell;
import io.totemic.singleton.SingletonSignal.Deposed;
import io.totemic.singleton.SingletonSignal.Elected;
import io.totemic.singleton.SingletonSignal.Withdrawn;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;

/** The parent of the instances of a singleton on one node. Its {@link Candidate} says when one is to run. */
final class SingletonActor<M> extends AbstractBehavior<Command<M>> {

    private static final Logger SINGLETON = NodeLoggers.get("totemic.SINGLETON");

    /**
     * What a singleton runs.
     *
     * @param serve gives an instance its messages from other nodes, and completes when the instance is to stop
     */
    record Duty(
            Function<Office, Behavior<Object>> instance,
            BiFunction<Office, ActorRef<Object>, CompletionStage<?>> serve,
            Runnable onStopped) {}

    private final TotemicNode node;
    private final String name;
    private final Duty duty;
    private final LockEngine.Table table;
    private final Candidate candidate;

    /** Completes when this actor has stopped or is restarted. */
    private final CompletableFuture<Void> gone = new CompletableFuture<>();

    /** The last term that the candidate has begun. */
    private volatile Elected<M> offered;

    /** The last term that has had an instance. */
    private Elected<M> term;

    private ActorRef<Object> instance;
    private Place token = Place.NONE;
    private long droppedMessages;

    static <M> Behavior<Command<M>> create(
            final TotemicNode node, final String name, final Optional<Duration> delay, final Duty duty) {
        final var table = LockType.tableOfSingleton(node, name, delay);
        return WholeSteps.only(Behaviors.setup(
                context -> new SingletonActor<>(context, node, name, LockType.spawn(node, table), duty)));
    }

    private SingletonActor(
            final ActorContext<Command<M>> context,
            final TotemicNode node,
            final String name,
            final LockEngine.Table table,
            final Duty duty) {
        super(context);
        this.node = node;
        this.name = name;
        this.table = table;
        this.duty = duty;
        candidate = new Candidate("singleton " + name, LockEngine.hostOf(node, table), Candidate.UNHEARD);
        final ActorRef<Command<M>> self = context.getSelf();
        candidate.serve(office -> {
            final Elected<M> elected = new Elected<>(office, new CompletableFuture<>());
            offered = elected;
            self.tell(elected);
            if (gone.isDone()) {
                elected.ended().complete(null);
            }
            return elected.ended();
        });
        candidate.stand();
    }

    @Override
    public Receive<Command<M>> createReceive() {
        return newReceiveBuilder()
                .onAnyMessage(this::onMessage)
                .onSignal(PostStop.class, signal -> onGone())
                .onSignal(PreRestart.class, signal -> onGone())
                .build();
    }

    private Behavior<Command<M>> onMessage(final Command<M> message) {
        if (message instanceof Tell<M> tell) {
            if (isRunning()) {
                instance.tell(tell.message());
            } else {
                droppedMessages++;
            }
        } else if (message instanceof Elected<M> elected && elected.equals(offered)) {
            start(elected);
        } else if (message instanceof Deposed<M> deposed
                && term != null
                && deposed.office().equals(term.office())) {
            SINGLETON.info("{}: stops on this node", name);
            getContext().stop(instance);
        } else if (message instanceof GetStatus<M> get) {
            report(get.replyTo());
        } else if (message instanceof HandOver<M>) {
            getContext().pipeToSelf(withdraw(), (done, failure) -> new Withdrawn<>());
        } else if (message instanceof Withdrawn<M>) {
            return Behaviors.stopped();
        }
        return this;
    }

    private boolean isRunning() {
        return term != null && !term.office().isOver() && !term.ended().isDone();
    }

    private void start(final Elected<M> elected) {
        final Office office = elected.office();
        if (office.isOver()) {
            elected.ended().complete(null);
            return;
        }
        term = elected;
        token = office.token();
        SINGLETON.info("{}: starts on this node, token {}", name, token);
        // The children and the executors of the instance write too.
        office.share();
        instance = getContext().spawnAnonymous(duty.instance.apply(office));
        // This actor hears nothing of an instance that outlives its restart, so another one watches it.
        node.services().spawn(watcher(instance, elected.ended()), "totemic-singleton-watch");
        final ActorRef<Command<M>> self = getContext().getSelf();
        final var _ = duty.serve.apply(office, instance).thenRun(() -> self.tell(new Deposed<>(office)));
    }

    private static Behavior<Void> watcher(final ActorRef<?> watched, final CompletableFuture<Void> ended) {
        return Behaviors.setup(context -> {
            context.watch(watched);
            return Behaviors.receive(Void.class)
                    .onSignal(Terminated.class, signal -> {
                        ended.complete(null);
                        return Behaviors.stopped();
                    })
                    .build();
        });
    }

    private void report(final ActorRef<Status> replyTo) {
        final boolean isRunning = isRunning();
        final Place last = token;
        final long dropped = droppedMessages;
        final var _ = table.state(Candidate.KEY).thenAccept(lock -> {
            final var holder = lock.holders().isEmpty() ? null : lock.holders().get(0);
            replyTo.tell(new Status(
                    isRunning, last, dropped, new ClusterSingleton.Lock(lock.role(), holder, lock.waiting())));
        });
    }

    /** The table is closed only after the instance, since a closed table keeps no lock for a holder that is stuck. */
    private CompletionStage<?> withdraw() {
        return candidate.withdraw().thenCompose(released -> {
            table.close();
            return table.whenStopped();
        });
    }

    private Behavior<Command<M>> onGone() {
        gone.complete(null);
        final Elected<M> last = offered;
        if (last != null && !last.equals(term)) {
            last.ended().complete(null);
        }
        if (instance != null) {
            getContext().stop(instance);
        }
        final var _ = withdraw().thenRun(duty.onStopped);
        return this;
    }
}
