/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.calls.Receipts;
import io.totemic.calls.Subscribers;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.ReplicatedStateMachine.Subscribe;
import io.totemic.replicated.ReplicatedStateMachine.View;
import io.totemic.replicated.engine.ReplicaSignal.Receipt;
import io.totemic.replicated.engine.ReplicaSignal.SubscriberEnded;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** The actors that have subscribed to the views of a replica. */
final class Audience<S, C, R> {
    private final ActorContext<Command<S, C, R>> context;
    private final Receipts receipts;
    private final Subscribers<View<S>, View<S>> subscribers;

    Audience(final ActorContext<Command<S, C, R>> context) {
        this.context = context;
        receipts = new Receipts(context, Receipt::new);
        subscribers = Subscribers.ofStates(receipts);
    }

    /** Handles the message if it concerns the audience. */
    void on(final Command<S, C, R> message) {
        if (message instanceof Subscribe<S, C, R> subscribe) {
            context.watchWith(subscribe.subscriber(), new SubscriberEnded<>(subscribe.subscriber()));
            subscribers.add(subscribe.subscriber());
        } else if (message instanceof SubscriberEnded<S, C, R> ended) {
            subscribers.remove(ended.subscriber());
        } else if (message instanceof Receipt<S, C, R> receipt) {
            receipts.on(receipt.receipt());
        }
    }

    void publish(final View<S> view) {
        subscribers.publish(view);
    }

    /** The next incarnation of the actor takes over the subscribers. */
    void onRestart() {
        subscribers.actors().forEach(each -> context.getSelf().tell(new Subscribe<>(each)));
    }
}
