/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import io.totemic.annotation.InternalApi;
import io.totemic.log.NodeLoggers;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.PreRestart;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;

/**
 * Stops an actor that has not finished handling a message. After an exception Pekko does so itself, unless a supervisor
 * resumes the actor. After an error of the JVM, such as a full heap, Pekko leaves that to the exit of the JVM. The
 * actor would then receive the next message as if it had handled the last one: a member of a group would continue after
 * a message that it has missed.
 */
@InternalApi
public final class WholeSteps<T> extends BehaviorInterceptor<T, T> {

    private static final Logger CPG = NodeLoggers.get("totemic.CPG");

    private Behavior<T> started;
    private boolean isInStep;

    @SuppressWarnings("unchecked") // passes on whatever its actor accepts
    private WholeSteps() {
        super((Class<T>) Object.class);
    }

    /** A behaviour that receives no further message after one that it did not finish handling. */
    public static <T> Behavior<T> only(final Behavior<T> behavior) {
        return Behaviors.intercept(WholeSteps::new, behavior);
    }

    @Override
    public Behavior<T> aroundStart(final TypedActorContext<T> context, final PreStartTarget<T> target) {
        started = target.start(context);
        return started;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // the same object is meant
    public Behavior<T> aroundReceive(
            final TypedActorContext<T> context, final T message, final ReceiveTarget<T> target) {
        if (isInStep) {
            CPG.error(
                    "{} was stopped by an error in the middle of a message, and ends",
                    context.asJava().getSelf());
            return Behaviors.stopped();
        }
        isInStep = true;
        final Behavior<T> next = target.apply(context, message);
        isInStep = false;
        // If this were another object, Pekko would search all its layers for this interceptor.
        return next == started ? Behaviors.same() : next;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // the same object is meant
    public Behavior<T> aroundSignal(
            final TypedActorContext<T> context, final Signal signal, final SignalTarget<T> target) {
        final boolean wasInStep = isInStep;
        isInStep = true;
        final Behavior<T> next = target.apply(context, signal);
        isInStep = wasInStep;
        if (signal instanceof PreRestart) {
            // A supervisor may be set to keep them, but the next incarnation would not know them.
            for (final ActorRef<Void> child : context.asJava().getChildren()) {
                context.asJava().unwatch(child);
                context.asJava().stop(child);
            }
        }
        return next == started ? Behaviors.same() : next;
    }
}
