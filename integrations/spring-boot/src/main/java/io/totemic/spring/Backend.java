/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.PayloadCodec;
import io.totemic.async.Activities;
import io.totemic.client.Coordinator;
import io.totemic.queue.TypedQueue;
import io.totemic.topic.TypedTopic;

/**
 * The node or the client behind the starter's other beans. They depend on it, so Spring closes them first. They do not
 * ask for a {@link Coordinator}, because the application may have a second one for another cluster.
 */
interface Backend {

    Coordinator coordinator();

    /** Never waits. */
    NodeHealth health();

    JobClaims claims();

    Activities activities();

    /** The name in the cluster, which has the prefix of the application. The other methods add that themselves. */
    String resolve(String name);

    /** Whether the queue exists. Does not create it. */
    boolean hasQueue(String name);

    <T> PayloadCodec<T> codecOf(Class<T> type);

    /** A handle that the application cannot get, and so cannot close. */
    <T> TypedQueue<T> ownQueue(String name, PayloadCodec<T> codec);

    /** The same for a topic. */
    <T> TypedTopic<T> ownTopic(String name, PayloadCodec<T> codec);
}
