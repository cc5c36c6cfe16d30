/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import io.totemic.annotation.InternalApi;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorRefWithCell;
import org.apache.pekko.actor.FunctionRef;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import scala.Option;

/**
 * Finds out when an actor has handled all that was sent to it, without its help: Pekko answers {@code Identify} for
 * each actor, in the order of its mailbox. Part of the asking actor, which passes each receipt to {@link #on}.
 */
@InternalApi
public final class Receipts {
    private final ActorContext<?> context;
    private final org.apache.pekko.actor.ActorRef replyTo;
    private final Map<Object, Runnable> awaited = new HashMap<>();
    private long numbers;

    /** For the actor of this context, which can have only one. */
    public <M> Receipts(final ActorContext<M> context, final Function<ActorIdentity, M> wrap) {
        this.context = context;
        replyTo = Adapter.toClassic(context.messageAdapter(ActorIdentity.class, wrap::apply));
    }

    /** Runs {@code then} in the asking actor when the receiver has handled what it was sent so far, or has stopped. */
    public void request(final ActorRef<?> receiver, final Runnable then) {
        final org.apache.pekko.actor.ActorRef classic = Adapter.toClassic(receiver);
        awaited.put(++numbers, then);
        if (classic instanceof FunctionRef) {
            // A message adapter, which fills the mailbox of its parent.
            Adapter.toClassic(context.getSystem())
                    .actorSelection(classic.path().parent())
                    .tell(new Identify(numbers), replyTo);
        } else if (classic instanceof ActorRefWithCell) {
            classic.tell(new Identify(numbers), replyTo);
        } else {
            // No mailbox in this JVM.
            replyTo.tell(new ActorIdentity(numbers, Option.empty()), replyTo);
        }
    }

    /** A receipt has arrived. */
    public void on(final ActorIdentity receipt) {
        final Runnable then = awaited.remove(receipt.correlationId());
        if (then != null) {
            then.run();
        }
    }
}
