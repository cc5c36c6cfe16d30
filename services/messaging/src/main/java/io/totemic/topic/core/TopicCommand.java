/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic.core;

import io.totemic.map.data.Bytes;
import io.totemic.replicated.Place;
import io.totemic.topic.data.Retention;

/** What is sent to the replicas of a topic. */
public sealed interface TopicCommand {
    /**
     * Adds an event.
     *
     * @param roomBytes the size to which the budget lets the topic grow, as the sender sees it
     * @param confirmed how far the log was confirmed at the first attempt; {@link Place#NONE} beside an older build
     */
    record Publish(Bytes key, Bytes value, long roomBytes, Place confirmed) implements TopicCommand {}

    record Configure(Retention retention) implements TopicCommand {}

    record Tick(long number) implements TopicCommand {}

    /** Asks where the log ends. Unlike a read, a command is repeated until the topic serves. */
    record FindEnd() implements TopicCommand {}
}
