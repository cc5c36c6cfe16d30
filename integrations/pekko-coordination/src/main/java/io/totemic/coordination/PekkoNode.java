/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.coordination;

import io.totemic.Totemic;
import io.totemic.lock.Locks;
import io.totemic.log.NodeLoggers;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.slf4j.Logger;

/** What the leases and the downing provider of an actor system share: its Totemic node, and a table of locks. */
final class PekkoNode implements Extension {

    private static final Logger LOG = NodeLoggers.get("totemic.PEKKO");
    private static final String TABLE = "pekko-leases";

    private static final class Id extends ExtensionId<PekkoNode> {

        private static final Id INSTANCE = new Id();

        @Override
        public PekkoNode createExtension(final ActorSystem<?> system) {
            return new PekkoNode(system);
        }
    }

    private final Totemic node;
    private final CompletionStage<?> started;
    private Locks locks;

    private PekkoNode(final ActorSystem<?> system) {
        node = Totemic.get(system);
        started = system.settings().config().getBoolean("totemic.pekko.start-node")
                ? node.start()
                : node.membershipTimeout();
        started.whenComplete((done, failure) -> {
            if (failure != null) {
                LOG.error("The node of Totemic cannot start: nobody is granted a lease", failure);
            }
        });
        if (system.classicSystem().settings().HasCluster()) {
            node.spawn(Announcer.create(node), "totemic-announcer");
        }
    }

    /** The membership timeout at the start. Fails if the node cannot start, unless the application has started it. */
    CompletionStage<Duration> whenStarted() {
        return started.thenCompose(done -> node.membershipTimeout())
                .exceptionallyCompose(failure -> NodeServices.of(node)
                                .startedWith()
                                .toCompletableFuture()
                                .isDone()
                        ? node.membershipTimeout()
                        : CompletableFuture.failedFuture(failure));
    }

    /** That of this actor system. The first call starts the node, unless the application does that. */
    static PekkoNode get(final ActorSystem<?> system) {
        return Id.INSTANCE.apply(system);
    }

    Totemic node() {
        return node;
    }

    /** The locks behind the leases. They need no prefix, since Pekko names them after the actor system. */
    synchronized Locks locks() {
        if (locks == null) {
            locks = Locks.open(node, node.services().prefix().fullNameOf(TABLE));
        }
        return locks;
    }
}
