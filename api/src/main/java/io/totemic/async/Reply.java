/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A future that notices when its caller gives up: by cancelling it, by a timeout, or by doing so with all stages that
 * depend on it. The service completes it with {@link #deliver}; any other completion counts as giving up.
 */
@InternalApi
public sealed class Reply<T> extends CompletableFuture<T> permits Grant {
    private final AtomicInteger dependants = new AtomicInteger();
    private final AtomicReference<Runnable> onAbandoned = new AtomicReference<>();
    private volatile boolean isDependant;
    private volatile boolean isAbandoned;

    /** Sets what withdraws the request. */
    public void onAbandoned(final Runnable action) {
        onAbandoned.set(action);
        if (isAbandoned) {
            abandonIf(true);
        }
    }

    /** Completes with the answer; false if the caller has given up. */
    public boolean deliver(final T value) {
        onAbandoned.set(null);
        return super.complete(value);
    }

    /** Completes with a failure. */
    public void fail(final Throwable failure) {
        onAbandoned.set(null);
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
            final Runnable action = onAbandoned.getAndSet(null);
            if (action != null) {
                action.run();
            }
        }
        return hasCompleted;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return adopt(new Reply<>());
    }

    /** Makes a stage one of those that wait for this one. */
    final <U> Reply<U> adopt(final Reply<U> dependant) {
        dependant.isDependant = true;
        if (!isDone()) {
            dependants.incrementAndGet();
            dependant.onAbandoned(this::onDependantGone);
        }
        return dependant;
    }

    /** A stage in the middle of a chain is not cancelled: its function must still see an answer that has arrived. */
    private void onDependantGone() {
        if (dependants.decrementAndGet() == 0 && !abandonIf(isDependant)) {
            cancel(false);
        }
    }

    /** The next dependent stage is no interest in the answer. It only logs, or cancels a timer of CompletableFuture. */
    void discountDependant() {
        dependants.decrementAndGet();
    }

    @Override
    public CompletableFuture<T> orTimeout(final long timeout, final TimeUnit unit) {
        discountDependant();
        return super.orTimeout(timeout, unit);
    }

    @Override
    public CompletableFuture<T> completeOnTimeout(final T value, final long timeout, final TimeUnit unit) {
        discountDependant();
        return super.completeOnTimeout(value, timeout, unit);
    }

    /** Throws a failure as it is, even a checked one. */
    @SuppressWarnings("unchecked") // only the compiler sees the type
    public static <E extends Throwable> RuntimeException rethrown(final Throwable failure) throws E {
        throw (E) failure;
    }
}
