/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic;

import io.totemic.replicated.Place;
import java.util.Objects;

/** Where a subscription begins. */
public sealed interface From {
    /** See {@link #now}. */
    record Now() implements From {}

    /** See {@link #oldest}. */
    record Oldest() implements From {}

    /** See {@link #after}. */
    record After(Place place) implements From {
        public After {
            Objects.requireNonNull(place, "place");
        }
    }

    /**
     * After the last event that this node has seen, or on a client that its node has seen when the request arrives. A
     * node that is still opening the topic begins where it joins the others.
     */
    static From now() {
        return new Now();
    }

    /** With the oldest event that is retained. */
    static From oldest() {
        return new Oldest();
    }

    /**
     * With the event that follows this place, or with a gap if that event is gone or the place is older than the topic.
     * A place that the topic has not reached must be of another topic or cluster: the subscriber then gets a gap, and
     * all retained events.
     */
    static From after(final Place place) {
        return new After(place);
    }
}
