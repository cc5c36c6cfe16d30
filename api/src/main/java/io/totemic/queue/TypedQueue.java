/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import io.totemic.PayloadCodec;
import io.totemic.annotation.InternalApi;
import io.totemic.map.EntryCodec;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.Refusals;
import io.totemic.map.Subscription;
import io.totemic.map.data.Bytes;
import io.totemic.queue.data.NewJob;
import io.totemic.replicated.Place;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Puts the codec and the handlers of an application on a {@link QueueStore}. Nodes and clients share this class. */
@InternalApi
public final class TypedQueue<T> implements WorkQueue<T> {

    private record TypedDead<T>(String id, Bytes bytes, int attempts, String error, PayloadCodec<T> codec)
            implements DeadJob<T> {
        @Override
        public T value() {
            return EntryCodec.decode(codec, bytes);
        }

        @Override
        public String toString() {
            return id + ", dead after " + attempts + " attempts: " + error;
        }
    }

    private final String name;
    private final QueueStore store;
    private final PayloadCodec<T> codec;
    private final Executor callbacks;
    private final Executor handlers;

    /** {@code handlers} has a thread for each task, so that blocking handlers hold up no callbacks. */
    public TypedQueue(
            final String name,
            final QueueStore store,
            final PayloadCodec<T> codec,
            final Executor callbacks,
            final Executor handlers) {
        this.name = name;
        this.store = store;
        this.codec = codec;
        this.callbacks = callbacks;
        this.handlers = handlers;
    }

    @Override
    public CompletionStage<Place> put(final T value) {
        return put(value, Due.NOW);
    }

    @Override
    public CompletionStage<Place> put(final T value, final Due due) {
        return add(null, value, due, null).thenApply(Optional::orElseThrow);
    }

    @Override
    public CompletionStage<Boolean> put(final String id, final T value) {
        return put(id, value, Due.NOW);
    }

    @Override
    public CompletionStage<Boolean> put(final String id, final T value, final Due due) {
        return add(Objects.requireNonNull(id, "id"), value, due, null).thenApply(Optional::isPresent);
    }

    @Override
    public CompletionStage<Boolean> repeat(final String id, final T value, final Schedule schedule) {
        return add(Objects.requireNonNull(id, "id"), value, Due.NOW, schedule.toString())
                .thenApply(Optional::isPresent);
    }

    private CompletionStage<Optional<Place>> add(final String id, final T value, final Due due, final String schedule) {
        Objects.requireNonNull(value, "value");
        try {
            final Bytes encoded = Refusals.encoded(() -> EntryCodec.encode(codec, value));
            return store.put(new NewJob(id, encoded, due.delayS, due.atMs, schedule));
        } catch (final IllegalArgumentException wrong) {
            return CompletableFuture.failedFuture(new NotDoneException(Reason.REFUSED, wrong.getMessage()));
        } catch (final NotDoneException unsendable) {
            return CompletableFuture.failedFuture(unsendable);
        }
    }

    @Override
    public CompletionStage<Boolean> cancel(final String id) {
        return store.cancel(Objects.requireNonNull(id, "id"));
    }

    @Override
    public CompletionStage<Boolean> retry(final String id) {
        return store.retry(Objects.requireNonNull(id, "id"));
    }

    @Override
    public CompletionStage<List<DeadJob<T>>> dead() {
        return dead("");
    }

    @Override
    public CompletionStage<List<DeadJob<T>>> dead(final String afterId) {
        return store.survey(Objects.requireNonNull(afterId, "afterId")).thenApply(survey -> survey.dead().stream()
                .<DeadJob<T>>map(job -> new TypedDead<>(job.id(), job.value(), job.attempts(), job.error(), codec))
                .toList());
    }

    @Override
    public CompletionStage<JobCounts> counts() {
        return store.survey(null).thenApply(QueueStore.Survey::counts);
    }

    @Override
    public Subscription consume(final int slots, final Handler<T> handler) {
        return consume(slots, Redelivery.DEFAULT, handler);
    }

    @Override
    public Subscription consume(final int slots, final Redelivery redelivery, final Handler<T> handler) {
        Objects.requireNonNull(handler, "handler");
        return subscribe(slots, redelivery, handlers, job -> {
            handler.handle(job);
            return CompletableFuture.completedFuture(null);
        });
    }

    @Override
    public Subscription consumeAsync(final int slots, final Function<Job<T>, ? extends CompletionStage<?>> handler) {
        return consumeAsync(slots, Redelivery.DEFAULT, handler);
    }

    @Override
    public Subscription consumeAsync(
            final int slots,
            final Redelivery redelivery,
            final Function<Job<T>, ? extends CompletionStage<?>> handler) {
        return subscribe(slots, redelivery, callbacks, handler::apply);
    }

    private Subscription subscribe(
            final int slots, final Redelivery redelivery, final Executor threads, final JobRunner.Work<T> work) {
        if (slots < 1 || slots > QueueStore.SLOTS_MAX) {
            throw new IllegalArgumentException("slots is " + slots + ", must be 1.." + QueueStore.SLOTS_MAX);
        }
        if (isClosed()) {
            throw new IllegalStateException("queue " + name + " is closed: open it again");
        }
        final JobRunner<T> runner = new JobRunner<>(name, store, codec, callbacks, work);
        final Subscription consumer =
                store.consume(slots, redelivery.policy, delivery -> threads.execute(() -> runner.run(delivery)));
        return () -> {
            runner.close();
            consumer.close();
        };
    }

    @Override
    public CompletionStage<?> destroy() {
        return store.destroy();
    }

    @Override
    public boolean isClosed() {
        return store.isClosed();
    }

    @Override
    public void close() {
        store.close();
    }
}
