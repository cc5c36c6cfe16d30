/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import io.totemic.TotemicNode;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.VerdictChanged;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Waits for the first ring whose members are synchronised, with or without quorum, and for port and sockets. */
final class Readiness {

    private static final Duration LOOK_AGAIN = Duration.ofMillis(20);

    private Readiness() {}

    /** Completes when the services of {@code node} answer for a ring. */
    static CompletionStage<Done> of(final ActorSystem<?> system, final TotemicNode node) {
        final CompletableFuture<Done> ready = new CompletableFuture<>();
        node.quorum()
                .subscribe(
                        system.systemActorOf(firstDecision(ready), "totemic-readiness", DispatcherSelector.blocking()));
        final CompletableFuture<Done> whole = new CompletableFuture<>();
        return ready.thenCompose(decided -> {
            awaitHost(system, node, whole);
            return whole;
        });
    }

    private static void awaitHost(
            final ActorSystem<?> system, final TotemicNode node, final CompletableFuture<Done> whole) {
        if (NodeServices.of(node).journal().host().problem().isEmpty()) {
            whole.complete(Done.getInstance());
        } else {
            system.scheduler()
                    .scheduleOnce(LOOK_AGAIN, () -> awaitHost(system, node, whole), system.executionContext());
        }
    }

    /** The quorum decision follows the synchronisation of the services. */
    private static Behavior<VerdictChanged> firstDecision(final CompletableFuture<Done> ready) {
        return Behaviors.receiveMessage(changed -> {
            if (changed.verdict().state() == QuorumVerdict.State.PENDING) {
                return Behaviors.same();
            }
            ready.complete(Done.getInstance());
            return Behaviors.stopped();
        });
    }
}
