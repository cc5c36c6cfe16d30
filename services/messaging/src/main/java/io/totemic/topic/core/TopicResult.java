/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic.core;

import io.totemic.replicated.Place;
import io.totemic.topic.data.Retention;

/** What became of a {@link TopicCommand}. */
public sealed interface TopicResult {
    /** The log now ends at this place, which after a publication is that of its event. */
    record Accepted(Place end) implements TopicResult {}

    /**
     * The retention was replaced. It is stored as {@link Accepted}, which all releases read, so a node that has
     * received the state since the command may get only that.
     */
    record Configured(Place end, Retention former, Retention next) implements TopicResult {}

    /** The topic would have had this size, which exceeds the budget or its own limit. */
    record Full(long bytes, long limitBytes) implements TopicResult {}

    /** Another node was first with this tick. */
    record Ignored() implements TopicResult {}
}
