/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import io.totemic.queue.data.JobEnd;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** A delivery as its handler sees it. */
final class RunningJob<T> implements Job<T> {

    private final Delivery delivery;
    private final T value;
    private final Executor callbacks;
    private volatile boolean hasAskedForLoss;
    private volatile boolean isToldOfLoss;

    RunningJob(final Delivery delivery, final T value, final Executor callbacks) {
        this.delivery = delivery;
        this.value = value;
        this.callbacks = callbacks;
    }

    /** What the return of the handler means. One that has heard of a loss may have returned without its work. */
    JobEnd endOfReturn() {
        return isToldOfLoss || (hasAskedForLoss && delivery.isLost()) ? JobEnd.RETURNED : JobEnd.WHOLE;
    }

    @Override
    public String id() {
        return delivery.claim().id();
    }

    @Override
    public T value() {
        return value;
    }

    @Override
    public int attempt() {
        return delivery.attempt();
    }

    @Override
    public Instant due() {
        return Instant.ofEpochMilli(delivery.dueMs());
    }

    @Override
    public long skipped() {
        return delivery.skipped().getAsLong();
    }

    @Override
    public Place token() {
        return delivery.claim().token();
    }

    @Override
    public CompletionStage<Boolean> extend(final Duration time) {
        final int seconds = Seconds.of(time, "the time");
        final CompletionStage<Boolean> extended = delivery.verdict().isDone()
                ? CompletableFuture.completedFuture(false)
                : delivery.line().extend(delivery.claim(), seconds);
        return extended.whenComplete((isKept, failure) -> {
            if (failure != null) {
                hasAskedForLoss = true;
            } else if (!isKept) {
                isToldOfLoss = true;
            }
        });
    }

    @Override
    public CompletionStage<Void> whenLost() {
        hasAskedForLoss = true;
        return when(false);
    }

    @Override
    public CompletionStage<Void> whenAcknowledged() {
        return when(true);
    }

    private CompletionStage<Void> when(final boolean expected) {
        final CompletableFuture<Void> told = new CompletableFuture<>();
        final Executor thread = delivery.verdict().isDone() ? Runnable::run : callbacks;
        final var _ = delivery.verdict().thenAccept(verdict -> {
            if (verdict == expected) {
                thread.execute(() -> told.complete(null));
            }
        });
        return told;
    }

    @Override
    public String toString() {
        return "job " + id() + ", attempt " + attempt();
    }
}
