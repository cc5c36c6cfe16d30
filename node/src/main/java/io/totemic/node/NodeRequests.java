/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.async.Reply;
import io.totemic.calls.NodeFutures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Sends requests to the protocol actors once the node has started, and ends those that it leaves unanswered. */
record NodeRequests(CompletionStage<NodeGuardian.ProtocolActors> protocolActors, NodeFutures futures) {

    /** Fails with the exception of the start if the node could not be started. */
    <T> CompletionStage<T> request(final BiConsumer<NodeGuardian.ProtocolActors, CompletableFuture<T>> send) {
        return protocolActors.thenCompose(started -> {
            final CompletableFuture<T> answer = futures.failingAtEnd();
            if (!answer.isDone()) {
                send.accept(started, answer);
            }
            return answer;
        });
    }

    /** The same for a request that is answered to an actor: a temporary one, off the ring loop. */
    <T> CompletionStage<T> ask(final String name, final BiConsumer<NodeGuardian.ProtocolActors, ActorRef<T>> send) {
        return request((started, answer) -> send.accept(
                started,
                futures.application()
                        .spawn(
                                Behaviors.receiveMessage(message -> {
                                    futures.callBack(() -> answer.complete(message));
                                    return Behaviors.stopped();
                                }),
                                name)));
    }

    /** The outcome of a join. If the caller has given up by then, the member leaves again. */
    static <G> CompletionStage<G> leavingIfAbandoned(final CompletionStage<G> join, final Consumer<G> leave) {
        final Reply<G> reply = new Reply<>();
        join.whenComplete((group, failure) -> {
            if (failure != null) {
                reply.fail(failure);
            } else if (!reply.deliver(group)) {
                leave.accept(group);
            }
        });
        return reply;
    }
}
