/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic.core;

import io.totemic.map.core.Bytes;

/** What is sent to the replicas of a topic. */
public sealed interface TopicCommand {
    /** {@code roomBytes} is the size to which the budget lets the topic grow, as the sender sees it. */
    record Publish(Bytes key, Bytes value, long roomBytes) implements TopicCommand {}

    record Configure(Retention retention) implements TopicCommand {}

    record Tick(long number) implements TopicCommand {}

    /** Asks where the log ends. Unlike a read, a command is repeated until the topic serves. */
    record FindEnd() implements TopicCommand {}
}
