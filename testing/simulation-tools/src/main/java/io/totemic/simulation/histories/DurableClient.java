/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.TotemicNode;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.ReplicatedStateMachine.Execute;
import io.totemic.replicated.ReplicatedStateMachine.ReadOrdered;
import io.totemic.replicated.ReplicatedStateMachine.Subscribe;
import io.totemic.replicated.ReplicatedStateMachine.View;
import io.totemic.simulation.histories.DurableChain.State;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Runs the replica of a node in a {@link DurableHistory}, and sends it requests without waiting for earlier answers.
 */
final class DurableClient {

    private static final int PAUSE_MAX_MS = 250;
    private static final int BURST_MAX = 3;

    /** What the actor is told. */
    enum Order {
        START_REPLICA,
        STOP_REPLICA,
        SEND
    }

    private final ActorContext<Order> context;
    private final TotemicNode node;
    private final DurableHistory history;
    private ActorRef<Command<State, Long, State>> replica;

    private DurableClient(final ActorContext<Order> context, final TotemicNode node, final DurableHistory history) {
        this.context = context;
        this.node = node;
        this.history = history;
    }

    static Behavior<Order> create(final TotemicNode node, final DurableHistory history) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            final DurableClient client = new DurableClient(context, node, history);
            client.startReplica();
            context.getSelf().tell(Order.SEND);
            return Behaviors.receiveMessage(order -> {
                switch (order) {
                    case START_REPLICA -> client.startReplica();
                    case STOP_REPLICA -> client.stopReplica();
                    case SEND -> {
                        client.send();
                        timers.startSingleTimer(
                                order, Duration.ofMillis(1 + history.random().nextInt(PAUSE_MAX_MS)));
                    }
                }
                return Behaviors.same();
            });
        }));
    }

    private void startReplica() {
        if (replica == null) {
            replica = context.spawnAnonymous(history.replica(node));
            final Consumer<View<State>> subscriber = history.subscriber();
            replica.tell(new Subscribe<>(context.spawnAnonymous(Behaviors.receiveMessage(view -> {
                subscriber.accept(view);
                return Behaviors.same();
            }))));
        }
    }

    private void stopReplica() {
        if (replica != null) {
            context.stop(replica);
            replica = null;
            history.replicaEnded(node.self());
        }
    }

    private void send() {
        for (int left = 1 + history.random().nextInt(BURST_MAX);
                left > 0 && replica != null && history.isOpen();
                left--) {
            final DurableHistory.Call call = history.called(node.self());
            final ActorRef<Answer<State>> replyTo = context.spawnAnonymous(Behaviors.receiveMessage(answer -> {
                history.answered(call, answer);
                return Behaviors.stopped();
            }));
            replica.tell(call.isRead() ? new ReadOrdered<>(replyTo) : new Execute<>(call.number(), replyTo));
        }
    }
}
