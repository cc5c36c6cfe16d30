/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/** Opens the replicas of queues. */
@InternalApi
public interface QueueEngine {

    static QueueEngine of(final TotemicNode node) {
        return node.services().engine(QueueEngine.class);
    }

    /** What {@link QueueSettings} say. */
    record Choices<T>(PayloadCodec<T> codec, long limitBytes, Duration timeout, Optional<InstantSource> clock) {}

    /** A handle that {@code isShared} goes beside any other, and then has the settings of that one. */
    QueueStore open(TotemicNode node, String name, Choices<?> choices, boolean isShared);
}
