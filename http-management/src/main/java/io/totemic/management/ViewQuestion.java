/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.ClusterView;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;

/**
 * Requests the view of the node and converts every outcome to an HTTP response. If the ring loop does not respond
 * within the timeout, the response is 503 with the reason.
 */
final class ViewQuestion {

    private final Supplier<CompletionStage<ClusterView>> views;
    private final Duration timeout;
    private final Executor executor;

    ViewQuestion(final Supplier<CompletionStage<ClusterView>> views, final Duration timeout, final Executor executor) {
        this.executor = executor;
        this.views = Objects.requireNonNull(views, "views");
        this.timeout = Objects.requireNonNull(timeout, "timeout");
    }

    CompletionStage<HttpResponse> ask(final Function<ClusterView, HttpResponse> answer) {
        return ask(views, answer);
    }

    /** Like {@link #ask(Function)}, for any other request to the node. */
    <T> CompletionStage<HttpResponse> ask(
            final Supplier<CompletionStage<T>> asked, final Function<T, HttpResponse> answer) {
        return ask(asked, answer, reason -> JsonAnswers.error(StatusCodes.SERVICE_UNAVAILABLE, reason));
    }

    /** Like the other method, for answers of any type; {@code unavailable} makes one of the reason. */
    <T, A> CompletionStage<A> ask(
            final Supplier<CompletionStage<T>> asked,
            final Function<T, A> answer,
            final Function<String, A> unavailable) {
        final CompletionStage<T> view;
        try {
            view = asked.get();
        } catch (final RuntimeException refused) {
            return CompletableFuture.completedFuture(unavailable.apply(reason(refused)));
        }
        return offLoop(view.toCompletableFuture().copy().orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS))
                .thenApply(answer)
                .exceptionally(failure -> unavailable.apply(reason(failure)));
    }

    /** The ring loop completes the answers of the node, and would also run whatever depends on them. */
    <T> CompletionStage<T> offLoop(final CompletionStage<T> answer) {
        return answer.whenCompleteAsync((value, failure) -> {}, executor);
    }

    CompletionStage<ClusterView> view() {
        return views.get();
    }

    private String reason(final Throwable failure) {
        final Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return cause instanceof TimeoutException
                ? "the ring loop did not answer within " + timeout.toMillis() + " ms"
                : "the node cannot answer: " + (cause.getMessage() == null ? cause.toString() : cause.getMessage());
    }
}
