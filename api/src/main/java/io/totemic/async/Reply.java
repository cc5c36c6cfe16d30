/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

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
    private volatile Runnable onRead = () -> {};

    private volatile BiConsumer<? super T, Throwable> onOver = (value, failure) -> {};

    /** Those of the caller, in which the callbacks run too. */
    private final List<Stay> stays;

    /** Call this on the thread of the caller. */
    public Reply() {
        this(ThreadStays.current());
    }

    private Reply(final List<Stay> stays) {
        this.stays = stays;
    }

    /** For a thread that goes on to wait for it, so that it has no callbacks of the application. */
    public static <T> Reply<T> awaited() {
        return new Reply<>(List.of());
    }

    /** Sets what withdraws the request. */
    public void onAbandoned(final Runnable action) {
        onAbandoned.set(action);
        if (isAbandoned) {
            abandonIf(true);
        }
    }

    /**
     * Sets who hears how the request has ended, before any callback of the caller runs. It may hear that twice, and
     * hears a {@link CancellationException} if the caller has given up. Not for a dependent stage.
     */
    public void onOver(final BiConsumer<? super T, Throwable> observer) {
        onOver = observer;
        if (isAbandoned) {
            observer.accept(null, new CancellationException());
        } else if (isCompletedExceptionally()) {
            observer.accept(null, isCancelled() ? new CancellationException() : exceptionNow());
        } else if (isDone()) {
            observer.accept(resultNow(), null);
        }
    }

    /** Completes with the answer; false if the caller has given up. */
    public boolean deliver(final T value) {
        onAbandoned.set(null);
        onOver.accept(value, null);
        final boolean isWanted = ThreadStays.within(stays, () -> super.complete(value));
        // The observer may have been set meanwhile.
        onOver.accept(value, null);
        return isWanted;
    }

    /** Completes with a failure. */
    public void fail(final Throwable failure) {
        onAbandoned.set(null);
        // Handlers see the same exception whether they depend on this stage or on a later one.
        final Throwable wrapped = failure instanceof CompletionException ? failure : new CompletionException(failure);
        onOver.accept(null, wrapped);
        final var _ = ThreadStays.within(stays, () -> super.completeExceptionally(wrapped));
        onOver.accept(null, wrapped);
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
            onOver.accept(null, new CancellationException());
            final Runnable action = onAbandoned.getAndSet(null);
            if (action != null) {
                action.run();
            }
        }
        return hasCompleted;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return adopt(awaited());
    }

    /** Makes a stage one of those that wait for this one. */
    final <U> Reply<U> adopt(final Reply<U> dependant) {
        dependant.isDependant = true;
        dependant.onRead = onRead;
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
        return withTimer(() -> super.orTimeout(timeout, unit));
    }

    @Override
    public CompletableFuture<T> completeOnTimeout(final T value, final long timeout, final TimeUnit unit) {
        return withTimer(() -> super.completeOnTimeout(value, timeout, unit));
    }

    /** The stage that cancels a timer neither waits for the answer nor reads it. */
    private CompletableFuture<T> withTimer(final Supplier<CompletableFuture<T>> start) {
        final Runnable action = onRead;
        onRead = () -> {};
        discountDependant();
        try {
            return start.get();
        } finally {
            onRead = action;
        }
    }

    /** Sets what runs when this stage or a later one is used in a way that shows a failure. */
    void onRead(final Runnable action) {
        onRead = action;
    }

    /** Each way to wait for a stage begins here. */
    @Override
    public CompletableFuture<T> toCompletableFuture() {
        onRead.run();
        return this;
    }

    @Override
    public <U> CompletableFuture<U> handle(final BiFunction<? super T, Throwable, ? extends U> step) {
        onRead.run();
        return super.handle(step);
    }

    @Override
    public <U> CompletableFuture<U> handleAsync(final BiFunction<? super T, Throwable, ? extends U> step) {
        onRead.run();
        return super.handleAsync(step);
    }

    @Override
    public <U> CompletableFuture<U> handleAsync(
            final BiFunction<? super T, Throwable, ? extends U> step, final Executor executor) {
        onRead.run();
        return super.handleAsync(step, executor);
    }

    @Override
    public CompletableFuture<T> whenComplete(final BiConsumer<? super T, ? super Throwable> step) {
        onRead.run();
        return super.whenComplete(step);
    }

    @Override
    public CompletableFuture<T> whenCompleteAsync(final BiConsumer<? super T, ? super Throwable> step) {
        onRead.run();
        return super.whenCompleteAsync(step);
    }

    @Override
    public CompletableFuture<T> whenCompleteAsync(
            final BiConsumer<? super T, ? super Throwable> step, final Executor executor) {
        onRead.run();
        return super.whenCompleteAsync(step, executor);
    }

    @Override
    public CompletableFuture<T> exceptionally(final Function<Throwable, ? extends T> step) {
        onRead.run();
        return super.exceptionally(step);
    }

    @Override
    public CompletableFuture<T> exceptionallyAsync(final Function<Throwable, ? extends T> step) {
        onRead.run();
        return super.exceptionallyAsync(step);
    }

    @Override
    public CompletableFuture<T> exceptionallyAsync(
            final Function<Throwable, ? extends T> step, final Executor executor) {
        onRead.run();
        return super.exceptionallyAsync(step, executor);
    }

    @Override
    public CompletableFuture<T> exceptionallyCompose(final Function<Throwable, ? extends CompletionStage<T>> step) {
        onRead.run();
        return super.exceptionallyCompose(step);
    }

    @Override
    public CompletableFuture<T> exceptionallyComposeAsync(
            final Function<Throwable, ? extends CompletionStage<T>> step) {
        onRead.run();
        return super.exceptionallyComposeAsync(step);
    }

    @Override
    public CompletableFuture<T> exceptionallyComposeAsync(
            final Function<Throwable, ? extends CompletionStage<T>> step, final Executor executor) {
        onRead.run();
        return super.exceptionallyComposeAsync(step, executor);
    }

    /** Throws a failure as it is, even a checked one. */
    @SuppressWarnings("unchecked") // only the compiler sees the type
    public static <E extends Throwable> RuntimeException rethrown(final Throwable failure) throws E {
        throw (E) failure;
    }
}
