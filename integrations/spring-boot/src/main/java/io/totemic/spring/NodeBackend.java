/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.PayloadCodec;
import io.totemic.Totemic;
import io.totemic.async.Activities;
import io.totemic.calls.NodeUsers;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.queue.QueueStore;
import io.totemic.queue.ReplicatedQueue;
import io.totemic.queue.TypedQueue;
import io.totemic.spi.NodeServices;
import io.totemic.storage.RecordFiles;
import io.totemic.topic.ReplicatedTopic;
import io.totemic.topic.TypedTopic;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The starter on an embedded node. */
record NodeBackend(EmbeddedNode coordinator, Totemic totemic) implements Backend {

    private static final int LISTED_WITHIN_S = 5;

    @Override
    public NodeHealth health() {
        final Map<String, String> waiting = new TreeMap<>();
        totemic.replicas().status().stream()
                .filter(replica -> !replica.isServing())
                .forEach(replica -> waiting.put(replica.group(), replica.reason()));
        final NodeUsers users = NodeServices.of(totemic).users();
        final String whileRunning = waiting.isEmpty() && !users.isLeaving() ? NodeHealth.UP : NodeHealth.OUT_OF_SERVICE;
        return new NodeHealth(
                users.hasEnded() ? NodeHealth.DOWN : whileRunning,
                Map.of("node", totemic.self().unsigned(), "waiting", waiting));
    }

    @Override
    public JobClaims claims() {
        return new NodeClaims(totemic, resolve(JobClaims.MAP));
    }

    @Override
    public Activities activities() {
        return totemic.services().activities();
    }

    @Override
    public String resolve(final String name) {
        return coordinator.resolve(name);
    }

    /** Whether this node has a file of the queue. */
    @Override
    public boolean hasQueue(final String name) {
        return NodeServices.of(totemic)
                .resources()
                .files()
                .names()
                .toCompletableFuture()
                .orTimeout(LISTED_WITHIN_S, TimeUnit.SECONDS)
                .thenApply(files -> files.contains(RecordFiles.nameOf(QueueStore.KIND.groupOf(resolve(name)))))
                .exceptionally(notStarted -> false)
                .join();
    }

    @Override
    public <T> PayloadCodec<T> codecOf(final Class<T> type) {
        return totemic.codecOf(type);
    }

    @Override
    public <T> TypedQueue<T> ownQueue(final String name, final PayloadCodec<T> codec) {
        return ReplicatedQueue.openShared(totemic, name, codec);
    }

    @Override
    public <T> TypedTopic<T> ownTopic(final String name, final PayloadCodec<T> codec) {
        return ReplicatedTopic.openShared(totemic, name, codec);
    }
}
