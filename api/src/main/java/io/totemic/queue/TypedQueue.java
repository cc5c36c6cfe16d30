/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import io.totemic.PayloadCodec;
import io.totemic.annotation.InternalApi;
import io.totemic.async.Activities;
import io.totemic.async.FailedWrites;
import io.totemic.async.Gate;
import io.totemic.async.Hindrance;
import io.totemic.async.SharedHandle;
import io.totemic.map.BlockingCall;
import io.totemic.map.EntryCodec;
import io.totemic.map.GatedSubscription;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.Refusals;
import io.totemic.map.Subscription;
import io.totemic.map.Transaction;
import io.totemic.map.data.Bytes;
import io.totemic.queue.data.ConsumerTerms;
import io.totemic.queue.data.Declaration;
import io.totemic.queue.data.NewJob;
import io.totemic.replicated.Place;
import io.totemic.replicated.StateLimits;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Puts the codec and the handlers of an application on a {@link QueueStore}. Nodes and clients share this class. */
@InternalApi
public final class TypedQueue<T> implements WorkQueue<T> {

    private final String name;
    private final QueueStore store;
    private final PayloadCodec<T> codec;
    private final Executor callbacks;
    private final Executor handlers;
    private final Activities activities;
    private final FailedWrites failures;
    private final SharedHandle sharing = new SharedHandle();

    /** {@code handlers} has a thread for each task, so that blocking handlers hold up no callbacks. */
    public TypedQueue(
            final String name,
            final QueueStore store,
            final PayloadCodec<T> codec,
            final Executor callbacks,
            final Executor handlers,
            final Activities activities) {
        this.name = name;
        this.store = store;
        this.codec = codec;
        this.callbacks = callbacks;
        this.handlers = handlers;
        this.activities = activities;
        failures = new FailedWrites(QueueStore.KIND.noun(), name, activities.writes());
    }

    @Override
    public CompletionStage<Place> put(final T value) {
        return put(value, Due.NOW);
    }

    @Override
    public Place putAndWait(final T value) {
        return putAndWait(value, Due.NOW);
    }

    @Override
    public CompletionStage<Place> put(final T value, final Due due) {
        return failures.watch(add(null, value, due, null, false, store::put).thenApply(QueueStore.Placed::place));
    }

    @Override
    public Place putAndWait(final T value, final Due due) {
        return addAndWait(null, value, due, false).place();
    }

    @Override
    public CompletionStage<Boolean> put(final String id, final T value) {
        return put(id, value, Due.NOW);
    }

    @Override
    public boolean putAndWait(final String id, final T value) {
        return putAndWait(id, value, Due.NOW);
    }

    @Override
    public CompletionStage<Boolean> put(final String id, final T value, final Due due) {
        return failures.watch(addIfAbsent(id, value, due).thenApply(put -> put.place() != null));
    }

    @Override
    public boolean putAndWait(final String id, final T value, final Due due) {
        return addAndWait(Objects.requireNonNull(id, "id"), value, due, false).place() != null;
    }

    @Override
    public void put(final Transaction transaction, final T value) {
        put(transaction, value, Due.NOW);
    }

    @Override
    public void put(final Transaction transaction, final T value, final Due due) {
        addTo(transaction, null, value, due);
    }

    @Override
    public void put(final Transaction transaction, final String id, final T value) {
        put(transaction, id, value, Due.NOW);
    }

    @Override
    public void put(final Transaction transaction, final String id, final T value, final Due due) {
        addTo(transaction, Objects.requireNonNull(id, "id"), value, due);
    }

    private void addTo(final Transaction transaction, final String id, final T value, final Due due) {
        if (isClosed()) {
            throw new NotDoneException(Reason.REFUSED, "queue " + name + " is closed or destroyed: open it again");
        }
        transaction.send(
                BlockingCall.await(add(id, value, due, null, false, CompletableFuture::completedFuture))
                        .toMessage(name),
                activities);
    }

    @Override
    public CompletionStage<Submission> submit(final String id, final T value) {
        return submit(id, value, Due.NOW);
    }

    @Override
    public Submission submitAndWait(final String id, final T value) {
        return submitAndWait(id, value, Due.NOW);
    }

    @Override
    public CompletionStage<Submission> submit(final String id, final T value, final Due due) {
        return failures.watch(addIfAbsent(id, value, due).thenApply(TypedQueue::foundBy));
    }

    @Override
    public Submission submitAndWait(final String id, final T value, final Due due) {
        return foundBy(addAndWait(Objects.requireNonNull(id, "id"), value, due, false));
    }

    private CompletionStage<QueueStore.Placed> addIfAbsent(final String id, final T value, final Due due) {
        return add(Objects.requireNonNull(id, "id"), value, due, null, false, store::put);
    }

    @Override
    public CompletionStage<Submission> resubmit(final String id, final T value) {
        return resubmit(id, value, Due.NOW);
    }

    @Override
    public Submission resubmitAndWait(final String id, final T value) {
        return resubmitAndWait(id, value, Due.NOW);
    }

    @Override
    public CompletionStage<Submission> resubmit(final String id, final T value, final Due due) {
        return failures.watch(add(Objects.requireNonNull(id, "id"), value, due, null, true, store::put)
                .thenApply(TypedQueue::replacedBy));
    }

    @Override
    public Submission resubmitAndWait(final String id, final T value, final Due due) {
        return replacedBy(addAndWait(Objects.requireNonNull(id, "id"), value, due, true));
    }

    private static Submission replacedBy(final QueueStore.Placed put) {
        if (put.found() == Submission.REPEATED) {
            throw new NotDoneException(Reason.REFUSED, "a repeated job has this id: choose another one");
        }
        return foundBy(put);
    }

    private static Submission foundBy(final QueueStore.Placed put) {
        return Objects.requireNonNullElse(put.found(), Submission.ADDED);
    }

    @Override
    public CompletionStage<Boolean> repeat(final String id, final T value, final Schedule schedule) {
        return failures.watch(
                add(Objects.requireNonNull(id, "id"), value, Due.NOW, schedule.toString(), false, store::put)
                        .thenApply(put -> put.place() != null));
    }

    /** The observer of puts sees a future that is complete, so none of its code runs on a thread of the node. */
    private QueueStore.Placed addAndWait(final String id, final T value, final Due due, final boolean replaces) {
        return BlockingCall.await(add(
                id,
                value,
                due,
                null,
                replaces,
                job -> Refusals.unlessUnsendable(() -> CompletableFuture.completedFuture(store.putAndWait(job)))));
    }

    private <R> CompletionStage<R> add(
            final String id,
            final T value,
            final Due due,
            final String schedule,
            final boolean replaces,
            final Function<NewJob, CompletionStage<R>> put) {
        Objects.requireNonNull(value, "value");
        try {
            final Bytes encoded = Refusals.encoded(() -> EntryCodec.encode(codec, value));
            final NewJob job = new NewJob(id, encoded, due.delayS, due.atMs, schedule, replaces, "");
            // The runs of a repeated job are no part of the work that has declared it.
            return schedule == null
                    ? activities.observer().observePut(name, context -> put.apply(job.withContext(context)))
                    : put.apply(job);
        } catch (final IllegalArgumentException wrong) {
            return CompletableFuture.failedFuture(new NotDoneException(Reason.REFUSED, wrong.getMessage()));
        } catch (final NotDoneException unsendable) {
            return CompletableFuture.failedFuture(unsendable);
        }
    }

    @Override
    public CompletionStage<Boolean> cancel(final String id) {
        return failures.watch(store.cancel(Objects.requireNonNull(id, "id")));
    }

    @Override
    public boolean cancelAndWait(final String id) {
        return store.cancelAndWait(Objects.requireNonNull(id, "id"));
    }

    @Override
    public CompletionStage<Boolean> retry(final String id) {
        return failures.watch(store.retry(Objects.requireNonNull(id, "id")));
    }

    @Override
    public boolean retryAndWait(final String id) {
        return store.retryAndWait(Objects.requireNonNull(id, "id"));
    }

    @Override
    public CompletionStage<List<DeadJob<T>>> dead() {
        return dead("");
    }

    @Override
    public CompletionStage<List<DeadJob<T>>> dead(final String afterId) {
        return store.survey(Objects.requireNonNull(afterId, "afterId"), null)
                .thenApply(survey -> survey.dead().stream()
                        .<DeadJob<T>>map(job -> new TypedDeadJob<>(job, codec))
                        .toList());
    }

    @Override
    public CompletionStage<List<JobSchedule>> schedules() {
        return schedules("");
    }

    @Override
    public CompletionStage<List<JobSchedule>> schedules(final String afterId) {
        return store.survey(null, Objects.requireNonNull(afterId, "afterId"))
                .thenApply(survey -> survey.repeated().stream()
                        .map(job -> new JobSchedule(
                                job.id(),
                                job.schedule(),
                                Optional.ofNullable(job.nextMs()).map(Instant::ofEpochMilli)))
                        .toList());
    }

    @Override
    public CompletionStage<JobCounts> counts() {
        return store.survey(null, null).thenApply(QueueStore.Survey::counts);
    }

    @Override
    public Subscription consume(final int slots, final Handler<T> handler) {
        return consume(slots, Redelivery.DEFAULT, handler);
    }

    @Override
    public Subscription consume(final int slots, final Redelivery redelivery, final Handler<T> handler) {
        return consume(slots, ConsumerTerms.of(redelivery.policy), handler);
    }

    /**
     * Adds a consumer that declares all repeated jobs of its application. A job that no consumer declares any more is
     * suspended, and removed when its run has waited for a week.
     *
     * @param values gives the value of the job with an id
     */
    public Subscription consumeDeclared(
            final Map<String, Schedule> schedules,
            final Function<String, T> values,
            final int slots,
            final Redelivery redelivery,
            final Handler<T> handler) {
        final List<Declaration> repeats = schedules.keySet().stream()
                .sorted()
                .map(id -> new Declaration(
                        id,
                        EntryCodec.encode(codec, values.apply(id)),
                        schedules.get(id).toString()))
                .toList();
        return consume(slots, new ConsumerTerms(redelivery.policy, repeats, false), handler);
    }

    private Subscription consume(final int slots, final ConsumerTerms terms, final Handler<T> handler) {
        Objects.requireNonNull(handler, "handler");
        return subscribe(slots, terms, handlers, job -> {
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
        return subscribe(slots, ConsumerTerms.of(redelivery.policy), callbacks, handler::apply);
    }

    private Subscription subscribe(
            final int slots, final ConsumerTerms terms, final Executor threads, final JobRunner.Work<T> work) {
        if (slots < 1 || slots > QueueStore.SLOTS_MAX) {
            throw new IllegalArgumentException("slots is " + slots + ", must be 1.." + QueueStore.SLOTS_MAX);
        }
        if (isClosed()) {
            throw new IllegalStateException("queue " + name + " is closed: open it again");
        }
        final Gate gate = new Gate();
        final var source = new JobRunner.Source<>(name, store, codec, callbacks, activities);
        final Subscription consumer = store.consume(slots, terms, new JobRunner<>(source, threads, gate, work)::accept);
        return new GatedSubscription(gate, consumer).listedIn(activities, Activities.Kind.CONSUMER, store::isClosed);
    }

    @Override
    public CompletionStage<Void> setLimitBytes(final long bytes) {
        return failures.watch(store.setLimits(StateLimits.ofBytes(bytes)));
    }

    @Override
    public CompletionStage<?> destroy() {
        return failures.watch(store.destroy());
    }

    /** Why the consumers of this handle get nothing; empty if nothing is known to be wrong. */
    @InternalApi
    public Optional<Hindrance> hindrance() {
        return isClosed() ? Optional.of(new Hindrance("the queue is closed", Hindrance.Kind.GONE)) : store.hindrance();
    }

    @Override
    public boolean isClosed() {
        return store.isClosed();
    }

    @Override
    public void close() {
        sharing.release(store::close);
    }

    @InternalApi
    public SharedHandle sharing() {
        return sharing;
    }
}
