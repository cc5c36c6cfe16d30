/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic;

import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.async.Activities;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.Done;

/**
 * The {@link Topic} of a node, which holds a replica of it. Its subscribers read that replica, so they cost no
 * messages. All nodes that keep states follow a topic by themselves.
 */
public final class ReplicatedTopic<T> extends TypedTopic<T> implements Topic<T> {

    private final Supplier<CompletionStage<Done>> stopped;

    @InternalApi
    public ReplicatedTopic(
            final String name,
            final TopicStore replica,
            final PayloadCodec<T> codec,
            final Supplier<CompletionStage<Done>> stopped,
            final Activities activities) {
        super(name, replica, codec, activities);
        this.stopped = stopped;
    }

    /**
     * Opens the topic on a real node, or on one of the test kit. Calls wait until it serves.
     *
     * @throws IllegalArgumentException if the name has more than 114 bytes of UTF-8
     * @throws IllegalStateException if it is durable, and open on this node already
     */
    public static <T> ReplicatedTopic<T> open(
            final TotemicNode node, final String name, final TopicSettings<T> settings) {
        return TopicEngine.of(node).open(node, resolve(node, name), settings.on(node), false);
    }

    /** Opens a further handle, which goes beside any other. Closing one of them leaves the others as they are. */
    @InternalApi
    public static <T> ReplicatedTopic<T> openShared(
            final TotemicNode node, final String name, final PayloadCodec<T> codec) {
        return TopicEngine.of(node)
                .open(node, resolve(node, name), TopicSettings.of(codec).on(node), true);
    }

    private static String resolve(final TotemicNode node, final String name) {
        return node.services().resolve(TopicStore.KIND::groupOf, name);
    }

    /**
     * Closes this handle. New calls fail at once. Completes when the pending ones have ended, and, unless the node
     * keeps the topic, when the replica has handed over and stopped.
     */
    public CompletionStage<Done> closeAsync() {
        close();
        // Other callers may still hold this handle.
        return isClosed() ? stopped.get() : CompletableFuture.completedStage(Done.getInstance());
    }
}
