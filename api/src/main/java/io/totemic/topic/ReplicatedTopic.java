/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic;

import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.async.Activities;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/**
 * The {@link Topic} of a node, which holds a replica of it. Open it on each node that is no keeper when the node
 * starts. Its subscribers read that replica, so they cost no messages.
 */
public final class ReplicatedTopic<T> extends TypedTopic<T> implements Topic<T> {

    private final CompletionStage<Done> stopped;

    @InternalApi
    public ReplicatedTopic(
            final String name,
            final TopicStore replica,
            final PayloadCodec<T> codec,
            final CompletionStage<Done> stopped,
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
        return TopicEngine.get().open(node, name, settings.on(node));
    }

    /**
     * Closes the topic on this node. New calls fail at once, and pending ones after a second at most. Completes when
     * the replica has handed over and stopped.
     */
    public CompletionStage<Done> closeAsync() {
        close();
        return stopped;
    }
}
