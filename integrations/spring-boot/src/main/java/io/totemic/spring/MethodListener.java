/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.async.Hindrance;
import io.totemic.log.NodeLoggers;
import io.totemic.replicated.Place;
import io.totemic.topic.From;
import io.totemic.topic.ResumingListener;
import io.totemic.topic.TopicEvent;
import java.util.Optional;
import org.springframework.util.ReflectionUtils;

/** Calls a {@link TopicSubscriber}. It remembers its place, so that a later subscription misses nothing. */
final class MethodListener implements ResumingListener<Object> {

    private final String topic;
    private final Class<?> values;
    private final BeanMethod.Invoker method;
    private final boolean takesEvent;
    private final boolean takesGaps;
    private final ObservedJobs observed;
    private volatile Place position;
    private volatile Optional<Hindrance> ending = Optional.empty();

    MethodListener(
            final String topic,
            final Class<?> values,
            final BeanMethod.Invoker method,
            final boolean takesEvent,
            final boolean takesGaps,
            final ObservedJobs observed) {
        this.topic = topic;
        this.values = values;
        this.method = method;
        this.takesEvent = takesEvent;
        this.takesGaps = takesGaps;
        this.observed = observed;
    }

    /** Where the next subscription, which is about to begin, goes on. Empty unless an earlier one has begun. */
    Optional<From> resumption() {
        ending = Optional.empty();
        return Optional.ofNullable(position).map(From::after);
    }

    /** Why the last subscription has ended; empty if it has not. */
    Optional<Hindrance> ending() {
        return ending;
    }

    @Override
    public void onEnded(final Throwable cause) {
        ending = Optional.of(new Hindrance(String.valueOf(cause.getMessage()), Hindrance.Kind.GONE));
    }

    @Override
    public void onStarted(final Place after) {
        position = after;
    }

    @Override
    public void onHandled(final Place place) {
        position = place;
    }

    @Override
    public void onEvent(final Place place, final String key, final Object value) {
        // Otherwise it is another case of a sealed type.
        if (values.isInstance(value)) {
            observed.observeEvent(
                    topic, () -> call(takesEvent ? new TopicEvent.Published<>(place, key, value) : value));
        }
    }

    @Override
    public void onMissed(final Place after, final Place before) {
        if (takesGaps) {
            call(new TopicEvent.Missed<>(after, before));
        } else {
            NodeLoggers.get("totemic.REPLICA")
                    .warn(
                            "A @TopicSubscriber may have missed events of topic {} between {} and {}",
                            topic,
                            after,
                            before);
        }
    }

    private void call(final Object argument) {
        try {
            method.call(argument);
        } catch (final Exception thrown) {
            ReflectionUtils.rethrowRuntimeException(thrown);
        }
    }
}
