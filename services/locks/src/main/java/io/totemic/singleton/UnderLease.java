/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.singleton;

import io.totemic.log.NodeLoggers;
import io.totemic.protocol.QuorumLease;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Stops an instance instead of giving it a message after the lease of its node has run out. After a pause of the
 * process, the timers of the instance are due before its node has noticed that another one may have taken over.
 */
final class UnderLease<M> extends BehaviorInterceptor<M, M> {
    private final String name;
    private final CompletableFuture<QuorumLease> lease;

    @SuppressWarnings("unchecked") // passes on whatever its actor accepts
    UnderLease(final String name, final CompletableFuture<QuorumLease> lease) {
        super((Class<M>) Object.class);
        this.name = name;
        this.lease = lease;
    }

    @Override
    public Behavior<M> aroundReceive(
            final TypedActorContext<M> context, final M message, final ReceiveTarget<M> target) {
        if (lease.isDone() && !lease.join().isHeld()) {
            NodeLoggers.get("totemic.SINGLETON").info("{}: stops, because the lease of this node has run out", name);
            return Behaviors.stopped();
        }
        return target.apply(context, message);
    }
}
