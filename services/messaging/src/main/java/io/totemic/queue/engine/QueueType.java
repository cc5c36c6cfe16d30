/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.TotemicNode;
import io.totemic.queue.QueueEngine;
import io.totemic.queue.QueueStore;
import io.totemic.spi.NodeServices;

/** Work queues, as the rest of a node knows them. */
public final class QueueType implements QueueEngine {

    @Override
    public QueueStore open(final TotemicNode node, final String group, final Choices choices) {
        return NodeServices.of(node).openStates().open(group, true, () -> new ProxyQueue(node, group, choices));
    }
}
