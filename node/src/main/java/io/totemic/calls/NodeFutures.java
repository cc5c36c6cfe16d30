/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import io.totemic.annotation.InternalApi;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.Done;

/** Makes futures that do not outlast their node. */
@InternalApi
public record NodeFutures(ApplicationSide application, NodeUsers users) {

    /** A future that fails if the node ends before it is completed. */
    public <T> CompletableFuture<T> failingAtEnd() {
        return untilEnd(
                future -> future.completeExceptionally(new IllegalStateException(ServiceEnd.NODE_ENDED.explanation())));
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

    /** Runs a task on the threads for application code. */
    public void callBack(final Runnable task) {
        Callbacks.of(application.system()).execute(task);
    }
}
