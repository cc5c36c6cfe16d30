/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.DoNotImplement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A listener of a map or a topic, or a consumer of a queue, until this or its source is closed. */
@DoNotImplement
public interface Subscription extends AutoCloseable {
    /** Ends the calls of the listener. One that is under way is not waited for. */
    @Override
    void close();

    /** Like {@link #close}, and completes when no call is under way any more. The listener must not wait for that. */
    default CompletionStage<Void> closeAsync() {
        close();
        return CompletableFuture.completedFuture(null);
    }
}
