/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic;

import io.totemic.async.Gate;
import io.totemic.replicated.Place;
import java.util.concurrent.Flow;

/** A listener as a subscriber that wants everything, and outlives its own exceptions. */
record Listening<T>(String topic, Gate gate, TopicListener<? super T> listener)
        implements Flow.Subscriber<TopicEvent<T>> {
    @Override
    public void onSubscribe(final Flow.Subscription subscription) {
        subscription.request(Long.MAX_VALUE);
    }

    void onStarted(final Place after) {
        guarded(() -> listener.onStarted(after));
    }

    @Override
    public void onNext(final TopicEvent<T> next) {
        if (next instanceof TopicEvent.Published<T> event) {
            guarded(() -> listener.onEvent(event.place(), event.key(), event.value()));
        } else if (next instanceof TopicEvent.Missed<T> gap) {
            guarded(() -> listener.onMissed(gap.after(), gap.before()));
        }
    }

    @Override
    public void onError(final Throwable cause) {
        guarded(() -> listener.onEnded(cause));
    }

    @Override
    public void onComplete() {
        throw new IllegalStateException("the range of a listener has no end");
    }

    private void guarded(final Runnable call) {
        try {
            gate.pass(call);
        } catch (final Throwable thrown) {
            Cursor.LOG.error("A listener of topic {} has failed", topic, thrown);
        }
        // Otherwise the first blocking call for the next event would throw, and that event would be skipped.
        final boolean unused = Thread.interrupted();
    }
}
