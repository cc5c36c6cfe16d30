/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Where the writes of small state files run.
 *
 * @param now runs a task that may block
 * @param later does the same after a pause, unless the node has ended by then
 */
public record WriteExecutors(Executor now, Executor later) {
    /** The pause before a failed write is repeated. */
    public static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    /** For a real node. Once it has ended, its files may belong to its successor, so nothing is repeated. */
    public static WriteExecutors of(final Executor blocking, final BooleanSupplier hasEnded) {
        return new WriteExecutors(blocking, CompletableFuture.delayedExecutor(PAUSE_NS, TimeUnit.NANOSECONDS, task -> {
            if (!hasEnded.getAsBoolean()) {
                blocking.execute(task);
            }
        }));
    }
}
