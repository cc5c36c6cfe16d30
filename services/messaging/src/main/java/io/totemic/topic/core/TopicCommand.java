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
     * @param confirmed how far the log was confirmed at the first attempt; {@link Place#NONE} in some stored logs
     * @param keepBytes makes the command a {@link Trim} too, unless it is {@link #KEEP_ALL}. Only releases 0.5 and
     *     0.6 send another value
     */
    record Publish(Bytes key, Bytes value, long roomBytes, Place confirmed, long keepBytes) implements TopicCommand {

        public static final long KEEP_ALL = Long.MAX_VALUE;

        public Publish(final Bytes key, final Bytes value, final long roomBytes, final Place confirmed) {
            this(key, value, roomBytes, confirmed, KEEP_ALL);
        }
    }

    /** Releases 0.5 and 0.6 shorten a topic of the default size when memory is short. Stored logs have this too. */
    record Trim(long keepBytes) implements TopicCommand {}

    record Configure(Retention retention) implements TopicCommand {}

    record Tick(long number) implements TopicCommand {}

    /** Asks where the log ends. Unlike a read, a command is repeated until the topic serves. */
    record FindEnd() implements TopicCommand {}
}
