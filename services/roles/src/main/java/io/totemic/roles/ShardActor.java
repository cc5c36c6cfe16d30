/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles;

import io.totemic.post.Parcel;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.pekko.actor.ActorInitializationException;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** The parent of the entities of one shard, for one term. What is left in the mailbox of one goes to its successor. */
final class ShardActor extends AbstractBehavior<ShardActor.Command> {

    sealed interface Command {}

    record Deliver(Parcel<?, ?> parcel) implements Command {}

    record Stop() implements Command {}

    /** {@code parcels} has those that were sent to it, from the oldest that may have no result. */
    private record Entity(ActorRef<Object> actor, Parcel<?, ?> first, Queue<Parcel<?, ?>> parcels) {}

    private final Function<String, Behavior<Object>> behaviorOf;
    private final CompletableFuture<Void> stopped;
    private final Map<String, Entity> entities = new HashMap<>();
    private final Map<ActorRef<?>, String> keys = new HashMap<>();

    /** {@code stopped} completes when all entities have stopped. */
    static Behavior<Command> create(
            final Function<String, Behavior<Object>> behaviorOf, final CompletableFuture<Void> stopped) {
        return Behaviors.setup(context -> new ShardActor(context, behaviorOf, stopped));
    }

    private ShardActor(
            final ActorContext<Command> context,
            final Function<String, Behavior<Object>> behaviorOf,
            final CompletableFuture<Void> stopped) {
        super(context);
        this.behaviorOf = behaviorOf;
        this.stopped = stopped;
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Deliver.class, message -> deliver(message.parcel))
                .onMessage(Stop.class, message -> Behaviors.stopped())
                .onSignal(Terminated.class, this::onEnded)
                .onSignal(PostStop.class, signal -> {
                    stopped.complete(null);
                    return this;
                })
                .build();
    }

    private Behavior<Command> deliver(final Parcel<?, ?> parcel) {
        final Entity entity = entities.computeIfAbsent(parcel.key(), key -> {
            final ActorRef<Object> actor = getContext().spawnAnonymous(behaviorOf.apply(key));
            getContext().watch(actor);
            keys.put(actor, key);
            return new Entity(actor, parcel, new ArrayDeque<>(1));
        });
        while (!entity.parcels.isEmpty() && entity.parcels.peek().isOver()) {
            entity.parcels.remove();
        }
        entity.parcels.add(parcel);
        entity.actor.tell(parcel);
        return this;
    }

    private Behavior<Command> onEnded(final Terminated ended) {
        final Entity entity = entities.remove(keys.remove(ended.getRef()));
        // An entity that cannot start would otherwise be started again and again.
        final boolean hasRun = entity.first.isClaimed();
        for (final Parcel<?, ?> parcel : entity.parcels) {
            if (hasRun && !parcel.isClaimed()) {
                deliver(parcel);
            } else {
                parcel.onReceiverStopped(
                        ended instanceof ChildFailed failed ? "failed with " + causeOf(failed.getCause()) : "stopped");
            }
        }
        return this;
    }

    private static Throwable causeOf(final Throwable failure) {
        return failure instanceof ActorInitializationException && failure.getCause() != null
                ? failure.getCause()
                : failure;
    }
}
