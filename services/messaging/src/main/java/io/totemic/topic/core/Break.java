/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic.core;

import io.totemic.replicated.Place;

/**
 * Where a new life of a topic began. Events between a break and the event before it may have been lost.
 *
 * <p>The life may have begun from a replica that was cut off, and the others may have given the places of its last
 * events to different ones. So the events that were not known to be confirmed have moved behind the break.
 *
 * @param confirmed the place after which the moved events stood. A subscriber that was further on may have had them.
 * @param end the new place of the last moved event
 */
public record Break(Place place, Place confirmed, Place end) {

    /** A break that has moved no events. */
    public static Break at(final Place place) {
        return new Break(place, place, place);
    }
}
