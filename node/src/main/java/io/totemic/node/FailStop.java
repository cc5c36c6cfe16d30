/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.log.NodeLoggers;
import io.totemic.protocol.NodeId;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;

/**
 * Terminates a node when anything in it throws, be it an exception or an error of the JVM: the failed step may be half
 * done, and a node that continued from there could skip a message. From then on nothing is sent to the link, and no
 * protocol actor handles another message.
 *
 * <p>Memory may be exhausted at that point. So the link is closed first, which needs little, and whatever could not be
 * done is repeated when {@link #fail} is called again. Used only on the ring loop.
 */
final class FailStop {

    private static final Logger MAIN = NodeLoggers.get("totemic.MAIN");

    private final NodeId self;
    private final NodeRuntime runtime;
    private final CompletableFuture<NodeGuardian.ProtocolActors> started;
    private final CompletableFuture<Done> terminated;
    private ActorRef<NodeGuardian.Command> guardian;
    private Throwable cause;

    FailStop(
            final NodeId self,
            final NodeRuntime runtime,
            final CompletableFuture<NodeGuardian.ProtocolActors> started,
            final CompletableFuture<Done> terminated) {
        this.self = self;
        this.runtime = runtime;
        this.started = started;
        this.terminated = terminated;
    }

    /** Sets the guardian, which is notified when the node has failed and then stops the protocol actors. */
    void guardian(final ActorRef<NodeGuardian.Command> newGuardian) {
        guardian = newGuardian;
    }

    boolean hasFailed() {
        return cause != null;
    }

    /** Terminates the node because {@code where} has thrown. Called again if this method itself has thrown. */
    void fail(final String where, final Throwable thrown) {
        final boolean isFirst = cause == null;
        if (isFirst) {
            cause = thrown;
            runtime.detach().run();
        }
        try {
            runtime.transport().links().close();
        } finally {
            tell();
        }
        if (isFirst) {
            MAIN.error("{} of node {} failed, leaving the ring: {}", where, self, thrown.getMessage(), thrown);
        }
    }

    private void tell() {
        final Throwable first = cause;
        try {
            runtime.callbacks().execute(() -> {
                started.completeExceptionally(first);
                terminated.completeExceptionally(first);
            });
        } finally {
            if (guardian != null) {
                guardian.tell(new NodeGuardian.Failed());
            }
        }
    }

    /** Wraps a behaviour so that its failure terminates the node. */
    <T> Behavior<T> over(final String name, final Behavior<T> behavior) {
        return Behaviors.intercept(() -> new Guard<>(name), behavior);
    }

    private final class Guard<T> extends BehaviorInterceptor<T, T> {

        private final String name;
        private Behavior<T> started;

        @SuppressWarnings("unchecked") // passes on whatever its actor accepts
        private Guard(final String name) {
            super((Class<T>) Object.class);
            this.name = name;
        }

        @Override
        public Behavior<T> aroundStart(final TypedActorContext<T> context, final PreStartTarget<T> target) {
            try {
                started = target.start(context);
                return started;
            } catch (final Throwable thrown) {
                fail(name, thrown);
                return Behaviors.stopped();
            }
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // the same object is meant
        public Behavior<T> aroundReceive(
                final TypedActorContext<T> context, final T message, final ReceiveTarget<T> target) {
            if (hasFailed()) {
                return Behaviors.stopped();
            }
            try {
                final Behavior<T> next = target.apply(context, message);
                // If this were another object, Pekko would search all its layers for this interceptor.
                return next == started ? Behaviors.same() : next;
            } catch (final Throwable thrown) {
                fail(name, thrown);
                return Behaviors.stopped();
            }
        }

        @Override
        public Behavior<T> aroundSignal(
                final TypedActorContext<T> context, final Signal signal, final SignalTarget<T> target) {
            try {
                return target.apply(context, signal);
            } catch (final Throwable thrown) {
                fail(name, thrown);
                return Behaviors.stopped();
            }
        }
    }
}
