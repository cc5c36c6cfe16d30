/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic;

import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.map.Subscription;
import io.totemic.replicated.Place;
import io.totemic.spi.NodeResources;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.Done;

/**
 * The {@link Topic} of a node, which holds a replica of it. Open it on each node that is no keeper when the node
 * starts. Its subscribers read that replica, so they cost no messages.
 */
public final class ReplicatedTopic<T> implements Topic<T> {
    private static final int NAME_BYTES_MAX = 114;

    private final ProxyTopic replica;
    private final Topic<T> typed;

    private ReplicatedTopic(final ProxyTopic replica, final Topic<T> typed) {
        this.replica = replica;
        this.typed = typed;
    }

    /**
     * Opens the topic on a real node, or on one of the test kit. Calls wait until it serves.
     *
     * @throws IllegalArgumentException unless the name has 1 to 114 bytes of UTF-8
     * @throws IllegalStateException if it is durable, and open on this node already
     */
    public static <T> ReplicatedTopic<T> open(
            final TotemicNode node, final String name, final TopicSettings<T> settings) {
        if (name.isEmpty() || name.getBytes(StandardCharsets.UTF_8).length > NAME_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "the name of a topic must have 1 to " + NAME_BYTES_MAX + " bytes of UTF-8");
        }
        final String group = ProxyTopic.GROUP_PREFIX + name;
        final PayloadCodec<T> codec = settings.codec(node);
        final NodeResources resources = node.services().resources();
        final Supplier<ReplicatedTopic<T>> opener = () -> {
            final ProxyTopic replica = new ProxyTopic(node, group, settings, codec);
            resources.openStates().add(group, replica, replica.whenStopped());
            return new ReplicatedTopic<>(replica, new TypedTopic<>(name, replica, codec));
        };
        return settings.isDurable() ? resources.openers().open(group, opener, ReplicatedTopic::isClosed) : opener.get();
    }

    @Override
    public CompletionStage<Place> publish(final String key, final T value) {
        return typed.publish(key, value);
    }

    @Override
    public Subscription subscribe(final From from, final String prefix, final TopicListener<? super T> listener) {
        return typed.subscribe(from, prefix, listener);
    }

    @Override
    public TopicPublisher<T> publisher(final From from, final String prefix) {
        return typed.publisher(from, prefix);
    }

    @Override
    public CompletionStage<Place> lastPlace() {
        return typed.lastPlace();
    }

    @Override
    public CompletionStage<Void> destroy() {
        return typed.destroy();
    }

    @Override
    public boolean isClosed() {
        return typed.isClosed();
    }

    /** Begins {@link #closeAsync}, and does not wait. */
    @Override
    public void close() {
        typed.close();
    }

    /**
     * Closes the topic on this node. New calls fail at once, and pending ones after a second at most. Completes when
     * the replica has handed over and stopped.
     */
    public CompletionStage<Done> closeAsync() {
        close();
        return replica.whenStopped();
    }
}
