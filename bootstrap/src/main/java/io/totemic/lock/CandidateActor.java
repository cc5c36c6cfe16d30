/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.Replicas;
import io.totemic.TotemicNode;
import io.totemic.lock.LockTable.Mode;
import io.totemic.replicated.Place;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits for the lock of a {@link LeaderElection}, and again whenever it has lost or released it. */
final class CandidateActor extends AbstractBehavior<CandidateActor.Command> {

    private static final String KEY = "leader";
    private static final Logger LOCK = LoggerFactory.getLogger("totemic.LOCK");

    sealed interface Command {}

    record Resign() implements Command {}

    private record LockChanged(LockTable.Event event) implements Command {}

    private record OfNode(Replicas.Command command) implements Command {}

    private record Ended() implements Command {}

    private final Replicas replicas;
    private final ActorRef<LockTable.Command> table;
    private final ActorRef<LockTable.Event> owner;
    private final ActorRef<Replicas.Command> ofNode;
    private final AtomicReference<Place> granted;
    private final LeaderElection.Listener listener;
    private boolean isResigning;
    private boolean isLeaving;

    static Behavior<Command> create(
            final TotemicNode node,
            final ActorRef<LockTable.Command> table,
            final AtomicReference<Place> granted,
            final LeaderElection.Listener listener) {
        return Behaviors.setup(context -> new CandidateActor(context, node, table, granted, listener));
    }

    private CandidateActor(
            final ActorContext<Command> context,
            final TotemicNode node,
            final ActorRef<LockTable.Command> table,
            final AtomicReference<Place> granted,
            final LeaderElection.Listener listener) {
        super(context);
        this.table = table;
        this.granted = granted;
        this.listener = listener;
        replicas = node.replicas();
        owner = context.messageAdapter(LockTable.Event.class, LockChanged::new);
        ofNode = context.messageAdapter(Replicas.Command.class, OfNode::new);
        // Nobody waits for the takeover delay after an orderly leave, so the leader must have stopped before.
        replicas.registerSingleton(ofNode);
        context.watchWith(table, new Ended());
        context.pipeToSelf(node.whenTerminated(), (done, failure) -> new Ended());
        stand();
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(LockChanged.class, changed -> onLockChanged(changed.event))
                .onMessage(Resign.class, resign -> granted.get() == null ? this : withdraw())
                .onMessage(OfNode.class, received -> onNodeCommand(received.command))
                .onMessage(Ended.class, ended -> Behaviors.stopped())
                .onSignal(PostStop.class, signal -> {
                    replicas.unregisterSingleton(ofNode);
                    depose();
                    return this;
                })
                .build();
    }

    private Behavior<Command> onLockChanged(final LockTable.Event event) {
        if (isLeaving || event instanceof LockTable.Wanted) {
            return this;
        }
        depose();
        if (event instanceof LockTable.Granted grant) {
            // A grant that was under way when the lock was released is void.
            if (!isResigning) {
                granted.set(grant.token());
                call(() -> listener.onElected(grant.token()));
            }
        } else if (!(event instanceof LockTable.Suspended)) {
            stand();
        }
        return this;
    }

    private Behavior<Command> onNodeCommand(final Replicas.Command command) {
        if (command instanceof Replicas.Depart depart) {
            isLeaving = true;
            withdraw();
            depart.gone().complete(Done.getInstance());
        }
        return this;
    }

    private void stand() {
        isResigning = false;
        table.tell(new LockTable.Acquire(KEY, Mode.EXCLUSIVE, owner));
    }

    private Behavior<Command> withdraw() {
        isResigning = true;
        depose();
        table.tell(new LockTable.Release(KEY, owner));
        return this;
    }

    private void depose() {
        if (granted.getAndSet(null) != null) {
            call(listener::onDeposed);
        }
    }

    private static void call(final Runnable method) {
        try {
            method.run();
        } catch (final RuntimeException e) {
            LOCK.error("The listener of a leader election has failed", e);
        }
    }
}
