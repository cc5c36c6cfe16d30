/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic;

import io.totemic.annotation.InternalApi;
import io.totemic.replicated.Place;

/** A listener of a framework, which subscribes it again after a stop. */
@InternalApi
public interface ResumingListener<T> extends TopicListener<T> {

    /** This event will not be delivered again. Runs on any thread, and must only take note. */
    void onHandled(Place place);
}
