/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated;

import io.totemic.calls.ServiceEnd;
import io.totemic.replicated.ReplicaSignal.CallExecute;
import io.totemic.replicated.ReplicaSignal.ForRepeater;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.ReplicatedStateMachine.Execute;
import io.totemic.replicated.ReplicatedStateMachine.ReadLocal;
import io.totemic.replicated.ReplicatedStateMachine.ReadOrdered;
import io.totemic.replicated.ReplicatedStateMachine.Refused;
import io.totemic.replicated.ReplicatedStateMachine.View;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** A {@link Repeater} for clients that are actors. Views pass through it as answers do, so they keep their order. */
final class RepeatingActor<S, C, R> extends AbstractBehavior<Command<S, C, R>> {
    private final Repeater<S, C, R, Command<S, C, R>> repeater;
    private final Audience<S, C, R> audience;
    private View<S> view;

    RepeatingActor(
            final ActorContext<Command<S, C, R>> context,
            final TimerScheduler<Command<S, C, R>> timers,
            final Repeater.Subject<S, C, R> subject) {
        super(context);
        audience = new Audience<>(context);
        view = new View<>(subject.machine().initialState(), Place.NONE, Role.SUSPENDED, null, null);
        repeater = new Repeater<>(
                context, timers, ForRepeater::new, subject, DispatcherSelector.sameAsParent(), observation -> {
                    view = observation.view();
                    audience.publish(observation);
                });
    }

    @Override
    public Receive<Command<S, C, R>> createReceive() {
        return newReceiveBuilder()
                .onAnyMessage(this::onMessage)
                .onSignal(PostStop.class, signal -> onEnd())
                .onSignal(PreRestart.class, signal -> onEnd())
                .build();
    }

    private Behavior<Command<S, C, R>> onEnd() {
        repeater.end(ServiceEnd.Kind.CLOSED.because("the replica has stopped"));
        return this;
    }

    private Behavior<Command<S, C, R>> onMessage(final Command<S, C, R> message) {
        if (message instanceof Execute<S, C, R> execute) {
            if (execute.command() == null) {
                execute.replyTo().tell(new Refused<>("the command is null"));
            } else {
                repeater.add(Repeater.Request.of(execute.command(), execute.replyTo()::tell));
            }
        } else if (message instanceof CallExecute<S, C, R> call) {
            repeater.add(Repeater.Request.of(call.command(), call.client()));
        } else if (message instanceof ForRepeater<S, C, R> wrapped) {
            repeater.on(wrapped.signal());
        } else if (message instanceof ReadOrdered<S, C, R> read) {
            repeater.read(true, (answer, isLatest) -> read.replyTo().tell(answer));
        } else if (message instanceof ReadLocal<S, C, R> read) {
            read.replyTo().tell(view);
        } else {
            audience.on(message);
        }
        return this;
    }
}
