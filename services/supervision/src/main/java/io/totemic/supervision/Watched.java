/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.supervision;

import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Answers heartbeats on behalf of an actor, and knows which thread runs it. */
final class Watched<M> extends BehaviorInterceptor<Object, M> {

    /** Is answered when the actor has processed all messages before it. */
    record Heartbeat(ActorRef<Done> replyTo) {}

    private final Occupation occupation;

    Watched(final Occupation occupation) {
        super(Object.class);
        this.occupation = occupation;
    }

    @Override
    public Behavior<M> aroundStart(final TypedActorContext<Object> context, final PreStartTarget<M> target) {
        occupation.begin();
        try {
            return target.start(context);
        } finally {
            occupation.end();
        }
    }

    @Override
    public Behavior<M> aroundReceive(
            final TypedActorContext<Object> context, final Object message, final ReceiveTarget<M> target) {
        if (message instanceof Heartbeat heartbeat) {
            heartbeat.replyTo().tell(Done.getInstance());
            return Behaviors.same();
        }
        occupation.begin();
        try {
            return target.apply(context, cast(message));
        } finally {
            occupation.end();
        }
    }

    /** Only the supervisor sends to the actor, and only what was sent to itself as a message of this type. */
    @SuppressWarnings("unchecked")
    private M cast(final Object message) {
        return (M) message;
    }

    @Override
    public Behavior<M> aroundSignal(
            final TypedActorContext<Object> context, final Signal signal, final SignalTarget<M> target) {
        occupation.begin();
        try {
            return target.apply(context, signal);
        } finally {
            occupation.end();
        }
    }
}
