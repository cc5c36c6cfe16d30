/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic;

import io.totemic.replicated.Place;

/**
 * Receives the events of a {@link Topic}, one call at a time. It may block, and may call the topic. If it throws, or a
 * write fails whose future it has not read, it gets the same event or gap again after a pause. To skip an event, it
 * throws {@link io.totemic.queue.DoNotRetryException}.
 */
@FunctionalInterface
public interface TopicListener<T> {
    /** The next event. To continue after a restart, store its place for {@link From#after}. */
    void onEvent(Place place, String key, T value);

    /** This listener does not get the events of a {@link TopicEvent.Missed gap}. By default that is logged. */
    default void onMissed(final Place after, final Place before) {
        Cursor.LOG.warn(
                "{} may have missed events of its topic between {} and {}",
                getClass().getName(),
                after,
                before);
    }

    /** The first call: each event after this place will be delivered, or lie in a gap. */
    default void onStarted(final Place after) {}

    /** The last call, if the topic is closed or destroyed, or its node ends, while the subscription is open. */
    default void onEnded(final Throwable cause) {}
}
