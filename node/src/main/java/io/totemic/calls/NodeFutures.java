/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import io.totemic.annotation.InternalApi;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/** Makes futures that do not outlast their node. */
@InternalApi
public record NodeFutures(ApplicationSide application, NodeUsers users) {

    /** A future that fails if the node ends before it is completed. */
    public <T> CompletableFuture<T> failingAtEnd() {
        final CompletableFuture<T> future = new CompletableFuture<>();
        failAtEnd(future);
        return future;
    }

    /** Fails this future if the node ends before it is completed. */
    public void failAtEnd(final CompletableFuture<?> future) {
        atEnd(
                future,
                () -> future.completeExceptionally(new IllegalStateException(ServiceEnd.NODE_ENDED.explanation())));
    }

    /** A future that the end of the node completes too. */
    public CompletableFuture<Done> doneAtEnd() {
        final CompletableFuture<Done> future = new CompletableFuture<>();
        atEnd(future, () -> future.complete(Done.getInstance()));
        return future;
    }

    private void atEnd(final CompletionStage<?> future, final Runnable end) {
        if (users.hasEnded()) {
            end.run();
        } else {
            final NodeUsers.User user = users.onEnd(() -> callBack(end));
            future.whenComplete((answer, failure) -> user.close());
        }
    }

    /** Runs a task on the threads for application code. */
    public void callBack(final Runnable task) {
        Callbacks.of(application.system()).execute(task);
    }
}
