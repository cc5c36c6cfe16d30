/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic;

import io.totemic.replicated.Place;

/** An element of a {@link TopicPublisher}. */
public sealed interface TopicEvent<T> {
    /** An event. */
    record Published<T>(Place place, String key, T value) implements TopicEvent<T> {}

    /**
     * A gap between two places, both exclusive. Its events were removed by the retention, were lost with the state of
     * the cluster, or cannot be decoded here. There may have been none, or none with the subscriber's prefix.
     */
    record Missed<T>(Place after, Place before) implements TopicEvent<T> {}
}
