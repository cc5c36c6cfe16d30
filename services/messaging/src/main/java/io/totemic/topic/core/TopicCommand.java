/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic.core;

import io.totemic.map.data.Bytes;
import io.totemic.protocol.Capability;
import io.totemic.replicated.Place;
import io.totemic.replicated.engine.core.Demanding;
import io.totemic.replicated.engine.core.Upkeep;
import io.totemic.topic.data.Retention;
import java.util.function.Predicate;

/** What is sent to the replicas of a topic. */
public sealed interface TopicCommand {
    /**
     * Adds an event.
     *
     * @param roomBytes the size to which the budget lets the topic grow, as the sender sees it
     * @param confirmed how far the log was confirmed at the first attempt; {@link Place#NONE} beside an older build
     * @param keepBytes makes the command a {@link Trim} too, unless it is {@link #KEEP_ALL}
     */
    record Publish(Bytes key, Bytes value, long roomBytes, Place confirmed, long keepBytes)
            implements TopicCommand, Demanding {

        public static final long KEEP_ALL = Long.MAX_VALUE;

        public Publish(final Bytes key, final Bytes value, final long roomBytes, final Place confirmed) {
            this(key, value, roomBytes, confirmed, KEEP_ALL);
        }

        @Override
        public boolean isReadableWith(final Predicate<Capability> ringHas) {
            return keepBytes == KEEP_ALL || Upkeep.isKnownTo(ringHas);
        }
    }

    /** Memory is short, so a topic that gives way keeps only so much. */
    record Trim(long keepBytes) implements TopicCommand, Demanding {
        @Override
        public boolean isReadableWith(final Predicate<Capability> ringHas) {
            return Upkeep.isKnownTo(ringHas);
        }
    }

    record Configure(Retention retention) implements TopicCommand {}

    record Tick(long number) implements TopicCommand {}

    /** Asks where the log ends. Unlike a read, a command is repeated until the topic serves. */
    record FindEnd() implements TopicCommand {}
}
