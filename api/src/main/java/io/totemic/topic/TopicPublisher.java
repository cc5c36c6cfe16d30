/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic;

import io.totemic.annotation.DoNotImplement;
import io.totemic.map.NotDoneException;
import io.totemic.replicated.Place;
import java.util.concurrent.Flow;

/**
 * A {@link Topic} as a reactive stream. A subscriber that requests too slowly gets a gap, and holds up nobody. The
 * stream fails with {@link NotDoneException} when the topic is closed or destroyed.
 */
@DoNotImplement
public interface TopicPublisher<T> extends Flow.Publisher<TopicEvent<T>> {
    /** The stream up to and including this place, after which it completes; see {@link Topic#lastPlace}. */
    Flow.Publisher<TopicEvent<T>> until(Place last);
}
