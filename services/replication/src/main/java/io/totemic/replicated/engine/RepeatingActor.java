/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.TotemicNode;
import io.totemic.async.OpenTerms;
import io.totemic.async.PendingWrite;
import io.totemic.calls.CallbackBatches;
import io.totemic.calls.Callbacks;
import io.totemic.calls.OwnProps;
import io.totemic.calls.ServiceEnd;
import io.totemic.calls.WholeSteps;
import io.totemic.replicated.ExactlyOnce;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.ReplicatedStateMachine.Execute;
import io.totemic.replicated.ReplicatedStateMachine.ReadLocal;
import io.totemic.replicated.ReplicatedStateMachine.ReadOrdered;
import io.totemic.replicated.ReplicatedStateMachine.Refused;
import io.totemic.replicated.ReplicatedStateMachine.View;
import io.totemic.replicated.ReplicatedType;
import io.totemic.replicated.Role;
import io.totemic.replicated.engine.ReplicaSignal.Attach;
import io.totemic.replicated.engine.ReplicaSignal.CallDestroy;
import io.totemic.replicated.engine.ReplicaSignal.CallExecute;
import io.totemic.replicated.engine.ReplicaSignal.CallRead;
import io.totemic.replicated.engine.ReplicaSignal.Close;
import io.totemic.replicated.engine.ReplicaSignal.ForClient;
import io.totemic.spi.Keeping;
import io.totemic.spi.NodeServices;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The actor behind {@link ExactlyOnce} and {@link ReplicatedService}. Views pass through it as answers do, so they keep
 * their order.
 */
final class RepeatingActor<S, C, R> extends AbstractBehavior<Command<S, C, R>> {
    static final ServiceEnd STOPPED = ServiceEnd.Kind.CLOSED.because("the replica has stopped");

    private final ReplicaClient<S, C, R> client;
    private final Audience<S, C, R> audience;
    private final List<Attach<S, C, R>> handles = new ArrayList<>();
    private final OpenTerms locks;
    private final CallbackBatches answers;
    private View<S> view;
    private Optional<Observation<S>> observed = Optional.empty();

    static <S, C, R> Behavior<Command<S, C, R>> create(
            final TotemicNode node, final ReplicatedType<S, C, R> type, final Optional<Keeping.Note> kept) {
        return WholeSteps.only(Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new RepeatingActor<>(context, timers, node, type, kept))));
    }

    private RepeatingActor(
            final ActorContext<Command<S, C, R>> context,
            final TimerScheduler<Command<S, C, R>> timers,
            final TotemicNode node,
            final ReplicatedType<S, C, R> type,
            final Optional<Keeping.Note> kept) {
        super(context);
        locks = NodeServices.of(node).resources().terms();
        audience = new Audience<>(context);
        answers = CallbackBatches.of(context.getSystem());
        view = new View<>(type.machine().initialState(), Place.NONE, Role.SUSPENDED, null, null);
        final Props props = OwnProps.BESIDE_PARENT;
        client = new ReplicaClient<>(
                context, timers, ForClient::new, node, type, props, new Absences(() -> {}), kept, this::onObserved);
    }

    private void onObserved(final Observation<S> observation) {
        view = observation.view();
        audience.publish(view);
        observation
                .ended()
                .filter(ServiceEnd::isDestruction)
                .ifPresent(reason -> handles.forEach(handle -> handle.close().accept(reason)));
        observed = Optional.of(observation);
        handles.forEach(handle -> handle.observer().accept(observation));
    }

    @Override
    public Receive<Command<S, C, R>> createReceive() {
        return newReceiveBuilder()
                .onAnyMessage(message -> answers.inStep(() -> onMessage(message)))
                .onSignal(PostStop.class, signal -> onEnd())
                .onSignal(PreRestart.class, signal -> {
                    audience.onRestart();
                    return onEnd();
                })
                .build();
    }

    private Behavior<Command<S, C, R>> onEnd() {
        client.end(STOPPED);
        handles.forEach(handle -> handle.calls().stop(STOPPED));
        return this;
    }

    private Behavior<Command<S, C, R>> onMessage(final Command<S, C, R> message) {
        switch (message) {
            case Execute<S, C, R> execute -> {
                if (execute.command() == null) {
                    execute.replyTo().tell(new Refused<>("the command is null"));
                } else {
                    execute(execute.command(), execute.replyTo()::tell);
                }
            }
            case CallExecute<S, C, R> call -> execute(call.command(), call.client());
            case ForClient<S, C, R> wrapped -> client.on(wrapped.signal());
            case ReadOrdered<S, C, R> read ->
                client.read(true, (answer, isLatest) -> read.replyTo().tell(answer));
            case ReadLocal<S, C, R> read -> read.replyTo().tell(view);
            case CallRead<S, C, R> read -> client.read(true, read.client());
            case ReplicaSignal.CallDraft<S, C, R> call -> {
                final ActorRef<Command<S, C, R>> self = getContext().getSelf();
                final long number = call.draft().addTo(client, call.scope(), call.client());
                call.interest().onAbandoned(() -> self.tell(new ReplicaSignal.Abandoned<>(number)));
            }
            case ReplicaSignal.CallLimit<S, C, R> call -> {
                final ActorRef<Command<S, C, R>> self = getContext().getSelf();
                final long number = client.add(call.request());
                call.interest().onAbandoned(() -> self.tell(new ReplicaSignal.Abandoned<>(number)));
            }
            case ReplicaSignal.Abandoned<S, C, R> abandoned -> client.expire(abandoned.call());
            case CallDestroy<S, C, R> call -> client.closing().destroy(call.interest(), call.client());
            case Attach<S, C, R> attach -> {
                handles.add(attach);
                attach.calls().callBackOn(Callbacks.of(getContext().getSystem()), answers);
                observed.ifPresent(attach.observer());
            }
            case Close<S, C, R> _ -> client.closing().begin();
            default -> audience.on(message);
        }
        if (client.closing().isDrained(true)) {
            client.end(STOPPED);
            client.closing().handOver();
        }
        return client.closing().isOver() ? Behaviors.stopped() : this;
    }

    private void execute(final C command, final Consumer<ReplicatedStateMachine.Answer<R>> caller) {
        final PendingWrite write = locks.beginWrite();
        client.add(Request.of(command, write.scope(), answer -> {
            write.end();
            caller.accept(answer);
        }));
    }
}
