/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import io.totemic.PayloadCodec;
import io.totemic.async.Activities;
import io.totemic.async.CalledWrites;
import io.totemic.async.ExitWatch;
import io.totemic.async.Gate;
import io.totemic.async.JobObserver;
import io.totemic.async.Onlooker;
import io.totemic.async.Stay;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.Shown;
import io.totemic.queue.data.Ending;
import io.totemic.queue.data.JobEnd;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;

/** Calls the handler of one consumer, and ends each delivery whatever that does. Safe from any thread. */
final class JobRunner<T> {

    private static final Logger QUEUE = NodeLoggers.get("totemic.QUEUE");

    /** A broken handler fails thousands of times a second, so later failures in a row are logged ever more rarely. */
    private static final int FAILURES_LOGGED = 16;

    interface Work<T> {
        CompletionStage<?> start(Job<T> job) throws Exception;
    }

    /** What all consumers of a queue in this process share. */
    record Source<T>(
            String queue, QueueStore store, PayloadCodec<T> codec, Executor callbacks, Activities activities) {}

    private final Source<T> source;
    private final Executor threads;
    private final Gate gate;
    private final Work<T> work;
    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();
    private final AtomicLong failuresInRow = new AtomicLong();

    /** By the id of a job, the end of its latest delivery. */
    private final Map<String, CompletableFuture<Void>> ends = new ConcurrentHashMap<>();

    JobRunner(final Source<T> source, final Executor threads, final Gate gate, final Work<T> work) {
        this.source = source;
        this.threads = threads;
        this.gate = gate;
        this.work = work;
    }

    /** After a cut, the queue does not know that the handler of a lost claim still runs. The job waits for it here. */
    void accept(final Delivery delivery) {
        final CompletableFuture<Void> ended = new CompletableFuture<>();
        final CompletableFuture<Void> earlier = ends.put(delivery.claim().id(), ended);
        final Consumer<JobEnd> end = how -> {
            ends.remove(delivery.claim().id(), ended);
            delivery.end(how);
            ended.complete(null);
        };
        if (earlier == null) {
            threads.execute(() -> run(delivery, end));
        } else {
            final var _ = earlier.thenRunAsync(() -> run(delivery, end), threads);
        }
    }

    private void run(final Delivery delivery, final Consumer<JobEnd> end) {
        if (source.store.isClosed() || delivery.isLost() || !gate.enter()) {
            end.accept(JobEnd.RETURNED);
            return;
        }
        final ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(loader);
        try {
            // A handler that has closed its application may still return.
            final CompletableFuture<JobEnd> first = new CompletableFuture<>();
            final var _ = first.thenAccept(end.andThen(how -> gate.leave()));
            ExitWatch.run(() -> decodeAndStart(delivery, first::complete), () -> onExit(delivery, first::complete));
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private void onExit(final Delivery delivery, final Consumer<JobEnd> end) {
        QUEUE.warn(
                "Queue {}: job {} ends this application in attempt {}, which counts as the loss of its consumer",
                source.queue,
                Shown.text(delivery.claim().id()),
                delivery.attempt());
        end.accept(JobEnd.ABANDONED);
    }

    private void decodeAndStart(final Delivery delivery, final Consumer<JobEnd> end) {
        final T value;
        try {
            // The replica keeps these bytes, and a handler may change an array that it is given.
            value = source.codec.decode(delivery.value().content().clone());
        } catch (final Throwable unreadable) {
            tellEnd(delivery, unreadable);
            end.accept(new JobEnd(
                    Ending.FAILED, "it cannot be decoded: " + Failures.describe(unreadable), null, true, false));
            log(delivery, "cannot be decoded here, and is left to other consumers", unreadable);
            return;
        }
        final RunningJob<T> job = new RunningJob<>(delivery, value, source.callbacks);
        final Stay claim = new ClaimStay(source.activities.terms(), delivery.withoutValue());
        final JobObserver observer = source.activities.observer();
        Onlooker.current().onAttempt(source.queue, job.id(), job.attempt());
        stageOf(() -> observer.observeRun(
                        source.queue,
                        job.id(),
                        job.attempt(),
                        delivery.context(),
                        () -> CalledWrites.runTerm(List.of(claim), () -> work.start(job))))
                // Not whenComplete, which would wrap the failure and ask it for its message.
                .handle((result, failure) -> {
                    tellEnd(delivery, failure);
                    if (failure == null) {
                        failuresInRow.set(0);
                        end.accept(job.endOfReturn());
                    } else {
                        onFailure(delivery, failure, end);
                    }
                    return null;
                });
    }

    private void tellEnd(final Delivery delivery, final Throwable failure) {
        Onlooker.current().onAttemptOver(source.queue, delivery.claim().id(), delivery.attempt(), failure);
    }

    private static CompletionStage<?> stageOf(final Callable<CompletionStage<?>> start) {
        try {
            return start.call();
        } catch (final Throwable thrown) {
            return CompletableFuture.failedFuture(thrown);
        }
    }

    private void onFailure(final Delivery delivery, final Throwable failure, final Consumer<JobEnd> end) {
        final Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        // While an application shuts down, its handlers fail for reasons that are no fault of the job.
        final boolean isForgiven = source.store.isClosed() || source.activities.isStopping();
        final JobEnd how = verdictIn(cause)
                .orElseGet(() -> JobEnd.of(isForgiven ? Ending.RETURNED : Ending.FAILED, Failures.describe(cause)));
        end.accept(how);
        log(
                delivery,
                how.ending() == Ending.RETURNED
                        ? "has failed during the shutdown, which costs it no attempt"
                        : "has failed in attempt " + delivery.attempt(),
                cause);
    }

    /** What the handler has said about a next attempt. */
    private static Optional<JobEnd> verdictIn(final Throwable failure) {
        return Failures.find(failure, DoNotRetryException.class, RetryAfterException.class)
                .map(found -> found instanceof RetryAfterException later
                        ? new JobEnd(
                                Ending.FAILED,
                                Failures.describe(found),
                                Math.toIntExact(later.time().toSeconds()),
                                false,
                                false)
                        : JobEnd.of(Ending.REJECTED, Failures.describe(found)));
    }

    private void log(final Delivery delivery, final String what, final Throwable cause) {
        final long count = failuresInRow.incrementAndGet();
        if (count <= FAILURES_LOGGED || Long.bitCount(count) == 1) {
            QUEUE.warn(
                    "Queue {}: job {} {} (failure {} in a row)",
                    source.queue,
                    Shown.text(delivery.claim().id()),
                    what,
                    count,
                    cause);
        }
    }
}
