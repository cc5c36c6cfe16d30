/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;

/** Opens a {@link WorkQueue} with settings of your own, on a real or a simulated node. */
public final class ReplicatedQueue {

    private ReplicatedQueue() {}

    /**
     * Opens the queue of this name, once on a node. All nodes that keep states follow by themselves.
     *
     * @throws IllegalArgumentException if the name has more than 114 bytes
     * @throws IllegalStateException if the queue is open on this node already
     */
    public static <T> WorkQueue<T> open(final TotemicNode node, final String name, final QueueSettings<T> settings) {
        return open(node, name, settings, false);
    }

    /** Opens a further handle, which goes beside any other. Closing one of them leaves the others as they are. */
    @InternalApi
    public static <T> TypedQueue<T> openShared(final TotemicNode node, final String name, final PayloadCodec<T> codec) {
        return open(node, name, QueueSettings.of(codec), true);
    }

    private static <T> TypedQueue<T> open(
            final TotemicNode node, final String given, final QueueSettings<T> settings, final boolean isShared) {
        final String name = node.services().resolve(QueueStore.KIND::groupOf, given);
        final QueueEngine.Choices<T> choices = settings.on(node);
        final QueueStore queue = QueueEngine.of(node).open(node, name, choices, isShared);
        final TotemicNode.Services services = node.services();
        return new TypedQueue<>(
                name, queue, choices.codec(), services.callbacks(), services.handlers(), services.activities());
    }
}
