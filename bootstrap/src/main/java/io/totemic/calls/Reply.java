/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import io.totemic.annotation.InternalApi;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A future that notices when its caller gives up: by cancelling it, by a timeout, or by doing so with all stages that
 * depend on it. The service completes it with {@link #deliver}; any other completion counts as giving up.
 */
@InternalApi
public final class Reply<T> extends CompletableFuture<T> {
    private final AtomicInteger dependants = new AtomicInteger();
    private volatile Runnable onAbandoned;
    private volatile boolean isAbandoned;

    /** Sets what withdraws the request; it may be run more than once. */
    public void onAbandoned(final Runnable action) {
        onAbandoned = action;
        if (isAbandoned) {
            action.run();
        }
    }

    /** Completes with the answer; false if the caller has given up. */
    public boolean deliver(final T value) {
        onAbandoned = null;
        return super.complete(value);
    }

    /** Completes with a failure. */
    public void fail(final Throwable failure) {
        onAbandoned = null;
        // Handlers see the same exception whether they depend on this stage or on a later one.
        super.completeExceptionally(
                failure instanceof CompletionException ? failure : new CompletionException(failure));
    }

    @Override
    public boolean complete(final T value) {
        return abandonIf(super.complete(value));
    }

    @Override
    public boolean completeExceptionally(final Throwable failure) {
        return abandonIf(super.completeExceptionally(failure));
    }

    @Override
    public boolean cancel(final boolean mayInterrupt) {
        return abandonIf(!isDone() && super.cancel(mayInterrupt)) || isCancelled();
    }

    private boolean abandonIf(final boolean hasCompleted) {
        if (hasCompleted) {
            isAbandoned = true;
            final Runnable action = onAbandoned;
            if (action != null) {
                action.run();
            }
        }
        return hasCompleted;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        final Reply<U> dependant = new Reply<>();
        if (!isDone()) {
            dependants.incrementAndGet();
            dependant.onAbandoned(() -> {
                if (dependants.decrementAndGet() == 0) {
                    cancel(false);
                }
            });
        }
        return dependant;
    }

    // CompletableFuture cancels its timer by a dependent stage, which must not count as interest in the answer.

    @Override
    public CompletableFuture<T> orTimeout(final long timeout, final TimeUnit unit) {
        dependants.decrementAndGet();
        return super.orTimeout(timeout, unit);
    }

    @Override
    public CompletableFuture<T> completeOnTimeout(final T value, final long timeout, final TimeUnit unit) {
        dependants.decrementAndGet();
        return super.completeOnTimeout(value, timeout, unit);
    }
}
