/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** Lets a framework trace jobs from their producer to their handler. */
@InternalApi
public interface JobObserver {

    JobObserver NONE = new JobObserver() {};

    /** Makes the put, and gives it the context that the handlers of the job are to get. */
    default <R> CompletionStage<R> observePut(final String queue, final Function<String, CompletionStage<R>> put) {
        return put.apply("");
    }

    /** Starts the handler, which throws nothing, and returns a stage that ends as that of the handler does. */
    default CompletionStage<?> observeRun(
            final String queue,
            final String job,
            final int attempt,
            final String context,
            final Supplier<CompletionStage<?>> handler) {
        return handler.get();
    }
}
