/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A reply that somebody must give back, such as a lock. {@code CompletableFuture} skips the function of a stage that
 * was cancelled, so an answer that arrives at that moment would be seen by nobody. Here the caller only gets a copy of
 * each stage: either the request is withdrawn, or the function runs.
 */
@InternalApi
public final class Grant<T> extends Reply<T> {
    private final Consumer<Object> onDropped;

    /** Shared by all stages of a request: whether one has several uses, so that another may have the answer. */
    private final AtomicBoolean isBranched;

    private final AtomicInteger uses = new AtomicInteger();

    /** With what receives the result of a stage that the caller has given up. */
    public Grant(final Consumer<Object> onDropped) {
        this(onDropped, new AtomicBoolean());
    }

    private Grant(final Consumer<Object> onDropped, final AtomicBoolean isBranched) {
        this.onDropped = onDropped;
        this.isBranched = isBranched;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        use();
        return adopt(new Grant<>(onDropped, isBranched));
    }

    private void use() {
        if (uses.incrementAndGet() > 1) {
            isBranched.set(true);
        }
    }

    @Override
    void discountDependant() {
        uses.decrementAndGet();
        super.discountDependant();
    }

    @Override
    public T join() {
        use();
        return super.join();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        use();
        try {
            return super.get();
        } catch (final InterruptedException interrupt) {
            return withdrawnBy(interrupt);
        }
    }

    @Override
    public T get(final long timeout, final TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        use();
        try {
            return super.get(timeout, unit);
        } catch (final InterruptedException interrupt) {
            return withdrawnBy(interrupt);
        } catch (final TimeoutException late) {
            return withdrawnBy(late);
        }
    }

    /** A wait has ended early. Gives this stage up unless it has another use, or returns what has arrived meanwhile. */
    private <X extends Exception> T withdrawnBy(final X end) throws X, InterruptedException, ExecutionException {
        if (uses.decrementAndGet() > 0 || cancel(false)) {
            throw end;
        }
        use();
        if (end instanceof InterruptedException) {
            Thread.currentThread().interrupt();
        }
        return super.get();
    }

    /** Giving up a stage of two requests withdraws neither: its function must run for the one that was granted. */
    private static <U> CompletableFuture<U> keptCopyOf(final CompletableFuture<U> stage) {
        ((Grant<U>) stage).onAbandoned(() -> {});
        return copyOf(stage);
    }

    private static <U> CompletableFuture<U> copyOf(final CompletableFuture<U> stage) {
        return ((Grant<U>) stage).relay();
    }

    private CompletableFuture<T> relay() {
        final Grant<T> copy = new Grant<>(onDropped, isBranched);
        final Reply<T> link = (Reply<T>) super.whenComplete((value, failure) -> {
            if (failure != null) {
                copy.fail(failure);
            } else if (!copy.deliver(value) && !isBranched.get()) {
                onDropped.accept(value);
            }
        });
        return link.adopt(copy);
    }

    @Override
    public <U> CompletableFuture<U> thenApply(final Function<? super T, ? extends U> step) {
        return copyOf(super.thenApply(step));
    }

    @Override
    public <U> CompletableFuture<U> thenApplyAsync(final Function<? super T, ? extends U> step) {
        return copyOf(super.thenApplyAsync(step));
    }

    @Override
    public <U> CompletableFuture<U> thenApplyAsync(
            final Function<? super T, ? extends U> step, final Executor executor) {
        return copyOf(super.thenApplyAsync(step, executor));
    }

    @Override
    public CompletableFuture<Void> thenAccept(final Consumer<? super T> step) {
        return copyOf(super.thenAccept(step));
    }

    @Override
    public CompletableFuture<Void> thenAcceptAsync(final Consumer<? super T> step) {
        return copyOf(super.thenAcceptAsync(step));
    }

    @Override
    public CompletableFuture<Void> thenAcceptAsync(final Consumer<? super T> step, final Executor executor) {
        return copyOf(super.thenAcceptAsync(step, executor));
    }

    @Override
    public <U> CompletableFuture<U> thenCompose(final Function<? super T, ? extends CompletionStage<U>> step) {
        return copyOf(super.thenCompose(step));
    }

    @Override
    public <U> CompletableFuture<U> thenComposeAsync(final Function<? super T, ? extends CompletionStage<U>> step) {
        return copyOf(super.thenComposeAsync(step));
    }

    @Override
    public <U> CompletableFuture<U> thenComposeAsync(
            final Function<? super T, ? extends CompletionStage<U>> step, final Executor executor) {
        return copyOf(super.thenComposeAsync(step, executor));
    }

    @Override
    public <U> CompletableFuture<U> handle(final BiFunction<? super T, Throwable, ? extends U> step) {
        return copyOf(super.handle(step));
    }

    @Override
    public <U> CompletableFuture<U> handleAsync(final BiFunction<? super T, Throwable, ? extends U> step) {
        return copyOf(super.handleAsync(step));
    }

    @Override
    public <U> CompletableFuture<U> handleAsync(
            final BiFunction<? super T, Throwable, ? extends U> step, final Executor executor) {
        return copyOf(super.handleAsync(step, executor));
    }

    @Override
    public CompletableFuture<T> whenComplete(final BiConsumer<? super T, ? super Throwable> step) {
        return copyOf(super.whenComplete(step));
    }

    @Override
    public CompletableFuture<T> whenCompleteAsync(final BiConsumer<? super T, ? super Throwable> step) {
        return copyOf(super.whenCompleteAsync(step));
    }

    @Override
    public CompletableFuture<T> whenCompleteAsync(
            final BiConsumer<? super T, ? super Throwable> step, final Executor executor) {
        return copyOf(super.whenCompleteAsync(step, executor));
    }

    @Override
    public CompletableFuture<T> exceptionally(final Function<Throwable, ? extends T> step) {
        return copyOf(super.exceptionally(step));
    }

    @Override
    public CompletableFuture<T> exceptionallyAsync(final Function<Throwable, ? extends T> step) {
        return copyOf(super.exceptionallyAsync(step));
    }

    @Override
    public CompletableFuture<T> exceptionallyAsync(
            final Function<Throwable, ? extends T> step, final Executor executor) {
        return copyOf(super.exceptionallyAsync(step, executor));
    }

    @Override
    public CompletableFuture<Void> thenRun(final Runnable step) {
        return copyOf(super.thenRun(step));
    }

    @Override
    public CompletableFuture<Void> thenRunAsync(final Runnable step) {
        return copyOf(super.thenRunAsync(step));
    }

    @Override
    public CompletableFuture<Void> thenRunAsync(final Runnable step, final Executor executor) {
        return copyOf(super.thenRunAsync(step, executor));
    }

    @Override
    public <U, V> CompletableFuture<V> thenCombine(
            final CompletionStage<? extends U> other, final BiFunction<? super T, ? super U, ? extends V> step) {
        return keptCopyOf(super.thenCombine(other, step));
    }

    @Override
    public <U, V> CompletableFuture<V> thenCombineAsync(
            final CompletionStage<? extends U> other, final BiFunction<? super T, ? super U, ? extends V> step) {
        return keptCopyOf(super.thenCombineAsync(other, step));
    }

    @Override
    public <U, V> CompletableFuture<V> thenCombineAsync(
            final CompletionStage<? extends U> other,
            final BiFunction<? super T, ? super U, ? extends V> step,
            final Executor executor) {
        return keptCopyOf(super.thenCombineAsync(other, step, executor));
    }

    @Override
    public <U> CompletableFuture<Void> thenAcceptBoth(
            final CompletionStage<? extends U> other, final BiConsumer<? super T, ? super U> step) {
        return keptCopyOf(super.thenAcceptBoth(other, step));
    }

    @Override
    public <U> CompletableFuture<Void> thenAcceptBothAsync(
            final CompletionStage<? extends U> other, final BiConsumer<? super T, ? super U> step) {
        return keptCopyOf(super.thenAcceptBothAsync(other, step));
    }

    @Override
    public <U> CompletableFuture<Void> thenAcceptBothAsync(
            final CompletionStage<? extends U> other,
            final BiConsumer<? super T, ? super U> step,
            final Executor executor) {
        return keptCopyOf(super.thenAcceptBothAsync(other, step, executor));
    }
}
