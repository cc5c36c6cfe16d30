/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.annotation.InternalApi;
import io.totemic.calls.ApplicationSide;
import io.totemic.calls.Callbacks;
import io.totemic.calls.NodeUsers;
import io.totemic.calls.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Sends requests to the protocol actors once the node has started, and ends those that it leaves unanswered. */
@InternalApi
public final class NodeRequests {
    private final CompletionStage<NodeGuardian.ProtocolActors> protocolActors;
    private final ApplicationSide application;
    private final NodeUsers users;

    NodeRequests(
            final CompletionStage<NodeGuardian.ProtocolActors> protocolActors,
            final ApplicationSide application,
            final NodeUsers users) {
        this.protocolActors = protocolActors;
        this.application = application;
        this.users = users;
    }

    /** Fails with the exception of the start if the node could not be started. */
    <T> CompletionStage<T> request(final BiConsumer<NodeGuardian.ProtocolActors, CompletableFuture<T>> send) {
        return protocolActors.thenCompose(started -> {
            final CompletableFuture<T> answer = failingAtEnd();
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
                application.spawn(
                        Behaviors.receiveMessage(message -> {
                            callBack(() -> answer.complete(message));
                            return Behaviors.stopped();
                        }),
                        name)));
    }

    /** A future that fails if the node ends before it is completed. */
    public <T> CompletableFuture<T> failingAtEnd() {
        return untilEnd(future -> future.completeExceptionally(new IllegalStateException(NodeUsers.ENDED)));
    }

    /** A future that the end of the node completes too. */
    public CompletableFuture<Done> doneAtEnd() {
        return untilEnd(future -> future.complete(Done.getInstance()));
    }

    private <T> CompletableFuture<T> untilEnd(final Consumer<CompletableFuture<T>> end) {
        final CompletableFuture<T> future = new CompletableFuture<>();
        if (users.hasEnded()) {
            end.accept(future);
        } else {
            final NodeUsers.User user = users.onEnd(() -> callBack(() -> end.accept(future)));
            final CompletionStage<T> stage = future;
            stage.whenComplete((answer, failure) -> user.close());
        }
        return future;
    }

    void callBack(final Runnable task) {
        Callbacks.of(application.system()).execute(task);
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
