/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import io.totemic.TotemicNode;

/** Opens a {@link WorkQueue} with settings of your own, on a real or a simulated node. */
public final class ReplicatedQueue {

    private ReplicatedQueue() {}

    /**
     * Opens the queue of this name. Open it once, and on each node that is no keeper.
     *
     * @throws IllegalArgumentException if the name has more than 114 bytes
     * @throws IllegalStateException if the queue is open on this node already
     */
    public static <T> WorkQueue<T> open(final TotemicNode node, final String name, final QueueSettings<T> settings) {
        final QueueEngine.Choices<T> choices = settings.on(node);
        final QueueStore queue = QueueEngine.get().open(node, name, choices);
        final TotemicNode.Services services = node.services();
        return new TypedQueue<>(
                name, queue, choices.codec(), services.callbacks(), services.handlers(), services.activities());
    }
}
