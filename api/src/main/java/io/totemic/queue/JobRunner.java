/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import io.totemic.PayloadCodec;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.Shown;
import io.totemic.queue.data.Ending;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;

/** Calls the handler of one consumer, and ends each delivery whatever that does. Safe from any thread. */
final class JobRunner<T> {

    private static final Logger QUEUE = NodeLoggers.get("totemic.QUEUE");

    /** A broken handler fails thousands of times a second, so later failures in a row are logged ever more rarely. */
    private static final int FAILURES_LOGGED = 16;

    interface Work<T> {
        CompletionStage<?> start(Job<T> job) throws Exception;
    }

    private record Running<T>(Delivery delivery, T value, Executor callbacks) implements Job<T> {
        @Override
        public String id() {
            return delivery.claim().id();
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
            return delivery.verdict().isDone()
                    ? CompletableFuture.completedFuture(false)
                    : delivery.line().extend(delivery.claim(), seconds);
        }

        @Override
        public CompletionStage<Void> whenLost() {
            return when(false);
        }

        @Override
        public CompletionStage<Void> whenAcknowledged() {
            return when(true);
        }

        private CompletionStage<Void> when(final boolean expected) {
            final CompletableFuture<Void> told = new CompletableFuture<>();
            final Executor thread = delivery.verdict().isDone() ? Runnable::run : callbacks;
            final var unused = delivery.verdict().thenAccept(verdict -> {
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

    private final String queue;
    private final QueueStore store;
    private final PayloadCodec<T> codec;
    private final Executor callbacks;
    private final Work<T> work;
    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();
    private final AtomicLong failuresInRow = new AtomicLong();
    private volatile boolean isClosed;

    JobRunner(
            final String queue,
            final QueueStore store,
            final PayloadCodec<T> codec,
            final Executor callbacks,
            final Work<T> work) {
        this.queue = queue;
        this.store = store;
        this.codec = codec;
        this.callbacks = callbacks;
        this.work = work;
    }

    void run(final Delivery delivery) {
        if (isClosed || store.isClosed() || delivery.isLost()) {
            delivery.end(Ending.RETURNED, "");
            return;
        }
        final ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(loader);
        try {
            decodeAndStart(delivery);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private void decodeAndStart(final Delivery delivery) {
        final T value;
        try {
            // The replica keeps these bytes, and a handler may change an array that it is given.
            value = codec.decode(delivery.value().content().clone());
        } catch (final Throwable unreadable) {
            delivery.end(Ending.REJECTED, "it cannot be decoded: " + describe(unreadable));
            log(delivery, "is dead, because it cannot be decoded", unreadable);
            return;
        }
        start(new Running<>(delivery, value, callbacks)).whenComplete((result, failure) -> onEnd(delivery, failure));
    }

    private CompletionStage<?> start(final Job<T> job) {
        try {
            return Objects.requireNonNull(work.start(job), "the handler has returned null instead of a stage");
        } catch (final Throwable thrown) {
            return CompletableFuture.failedFuture(thrown);
        }
    }

    private void onEnd(final Delivery delivery, final Throwable failure) {
        if (failure == null) {
            failuresInRow.set(0);
            delivery.end(Ending.DONE, "");
            return;
        }
        final Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        // While an application shuts down, its handlers fail for reasons that are no fault of the job.
        delivery.end(store.isClosed() ? Ending.RETURNED : Ending.FAILED, describe(cause));
        log(delivery, "has failed in attempt " + delivery.attempt(), cause);
    }

    /** The message of an exception is code of the application too. */
    private static String describe(final Throwable failure) {
        try {
            return Objects.requireNonNull(failure.toString());
        } catch (final RuntimeException | StackOverflowError e) {
            return failure.getClass().getName();
        }
    }

    private void log(final Delivery delivery, final String what, final Throwable cause) {
        final long count = failuresInRow.incrementAndGet();
        if (count <= FAILURES_LOGGED || Long.bitCount(count) == 1) {
            QUEUE.warn(
                    "Queue {}: job {} {} (failure {} in a row)",
                    queue,
                    Shown.text(delivery.claim().id()),
                    what,
                    count,
                    cause);
        }
    }

    void close() {
        isClosed = true;
    }
}
