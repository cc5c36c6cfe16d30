/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.PayloadCodec;
import io.totemic.PayloadType;
import io.totemic.async.Activities;
import io.totemic.client.TotemicClient;
import io.totemic.clientprotocol.StateName;
import io.totemic.payload.PlainPayloads;
import io.totemic.queue.QueueStore;
import io.totemic.queue.TypedQueue;
import io.totemic.topic.TypedTopic;
import java.util.Map;

/** The starter on a client. */
record ClientBackend(TotemicClient coordinator) implements Backend {

    @Override
    public NodeHealth health() {
        return new NodeHealth(
                coordinator.isReady() ? NodeHealth.UP : NodeHealth.OUT_OF_SERVICE,
                Map.of("server", coordinator.server().orElse("none")));
    }

    @Override
    public JobClaims claims() {
        return new ClientClaims(coordinator);
    }

    @Override
    public Activities activities() {
        return coordinator.activities();
    }

    @Override
    public String resolve(final String name) {
        return coordinator.resolve(name);
    }

    /** A client that the application has started during an outage cannot know, and does not wait. */
    @Override
    public boolean hasQueue(final String name) {
        return coordinator.server().isPresent()
                && coordinator
                        .exists(new StateName(QueueStore.KIND, resolve(name)))
                        .toCompletableFuture()
                        .join();
    }

    @Override
    public <T> PayloadCodec<T> codecOf(final Class<T> type) {
        return PlainPayloads.codecOf(PayloadType.of(type));
    }

    @Override
    public <T> TypedQueue<T> ownQueue(final String name, final PayloadCodec<T> codec) {
        return coordinator.ownQueue(name, codec);
    }

    @Override
    public <T> TypedTopic<T> ownTopic(final String name, final PayloadCodec<T> codec) {
        return coordinator.ownTopic(name, codec);
    }
}
