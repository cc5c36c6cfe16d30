/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic;

import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.StateLimits;
import java.time.Duration;

/** Opens the replicas of topics. */
@InternalApi
public interface TopicEngine {

    static TopicEngine of(final TotemicNode node) {
        return node.services().engine(TopicEngine.class);
    }

    /** What {@link TopicSettings} say. The engine adds its codecs to {@code replication}. */
    record Choices<T>(
            PayloadCodec<T> codec, StateLimits bounds, Duration timeout, ReplicationSettings<?, ?> replication) {}

    /** A handle that {@code isShared} goes beside any other, and then has the settings of that one. */
    <T> ReplicatedTopic<T> open(TotemicNode node, String name, Choices<T> choices, boolean isShared);
}
