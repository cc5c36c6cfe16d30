/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic;

import io.totemic.async.CallbackFailures;
import io.totemic.async.CalledWrites;
import io.totemic.async.Gate;
import io.totemic.async.Onlooker;
import io.totemic.protocol.Shown;
import io.totemic.queue.DoNotRetryException;
import io.totemic.queue.Failures;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;

/**
 * A listener as a subscriber. It asks for the next event only when the listener has returned from the last one, and its
 * writes are made. After a failure it asks for the same event again. Deliveries follow each other, on any thread.
 */
final class Listening<T> implements Flow.Subscriber<TopicEvent<T>> {

    private static final Duration FIRST_BACKOFF = Duration.ofMillis(100);
    private static final Duration BACKOFF_MAX = Duration.ofSeconds(30);

    private final String topic;
    private final TopicStore store;
    private final Gate gate;
    private final TopicListener<? super T> listener;

    private Cursor<?> cursor;
    private long failures;
    private Duration backoff = FIRST_BACKOFF;
    private volatile String obstacle;

    Listening(final String topic, final TopicStore store, final Gate gate, final TopicListener<? super T> listener) {
        this.topic = topic;
        this.store = store;
        this.gate = gate;
        this.listener = listener;
    }

    @Override
    public void onSubscribe(final Flow.Subscription subscription) {
        cursor = (Cursor<?>) subscription;
        cursor.request(1);
    }

    void onStarted(final Place after) {
        tell(() -> listener.onStarted(after));
    }

    @Override
    public void onNext(final TopicEvent<T> next) {
        if (!gate.enter()) {
            return;
        }
        final CompletableFuture<Void> term = CalledWrites.runTerm(List.of(), () -> {
            if (next instanceof TopicEvent.Published<T> event) {
                listener.onEvent(event.place(), event.key(), event.value());
            } else if (next instanceof TopicEvent.Missed<T> gap) {
                listener.onMissed(gap.after(), gap.before());
            }
            return CompletableFuture.completedFuture(null);
        });
        forgetInterrupt();
        final var _ = term.handle((done, failure) -> {
            try {
                onOver(next, failure);
            } finally {
                gate.leave();
            }
            return null;
        });
    }

    private void onOver(final TopicEvent<T> event, final Throwable failure) {
        if (failure != null && Failures.find(failure, DoNotRetryException.class).isEmpty()) {
            repeatLater(event, failure);
            return;
        }
        if (failure != null) {
            CallbackFailures.warn(Cursor.LOG, failure, "A listener of topic {} skips {}", topic, nameOf(event));
        }
        Onlooker.current().onEventHandled(topic, cursor, event);
        failures = 0;
        backoff = FIRST_BACKOFF;
        obstacle = null;
        if (event instanceof TopicEvent.Published<T> published && listener instanceof ResumingListener<?> resuming) {
            resuming.onHandled(published.place());
        }
        cursor.request(1);
    }

    private void repeatLater(final TopicEvent<T> event, final Throwable failure) {
        final Duration pause = backoff;
        final long count = ++failures;
        backoff = Collections.min(List.of(BACKOFF_MAX, pause.multipliedBy(2)));
        obstacle = "its listener fails at " + nameOf(event) + ": " + Shown.text(Failures.describe(failure));
        store.after(pause, cursor::repeat);
        if (Long.bitCount(count) == 1) {
            CallbackFailures.error(
                    Cursor.LOG,
                    failure,
                    "A listener of topic {} has failed at {}, which it gets again before any later event (failure {} in"
                            + " a row). To skip an event, catch the exception or throw DoNotRetryException",
                    topic,
                    nameOf(event),
                    count);
        } else {
            CallbackFailures.unlogged(failure, "A listener of topic {} has failed at {}", topic, nameOf(event));
        }
    }

    private static String nameOf(final TopicEvent<?> event) {
        return event instanceof TopicEvent.Published<?> published ? "event " + published.place() : "a gap";
    }

    /** Why the listener gets no further; empty unless its last delivery has failed. */
    Optional<String> obstacle() {
        return Optional.ofNullable(obstacle);
    }

    @Override
    public void onError(final Throwable cause) {
        obstacle = null;
        tell(() -> listener.onEnded(cause));
    }

    @Override
    public void onComplete() {
        throw new IllegalStateException("the range of a listener has no end");
    }

    private void tell(final Runnable call) {
        try {
            gate.pass(call);
        } catch (final Throwable thrown) {
            CallbackFailures.error(Cursor.LOG, thrown, "A listener of topic {} has failed", topic);
        }
        forgetInterrupt();
    }

    /** Otherwise the first blocking call for the next event would throw. */
    private static void forgetInterrupt() {
        final var _ = Thread.interrupted();
    }
}
