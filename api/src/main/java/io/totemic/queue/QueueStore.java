/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import io.totemic.annotation.InternalApi;
import io.totemic.map.Subscription;
import io.totemic.map.data.Bytes;
import io.totemic.queue.data.NewJob;
import io.totemic.queue.data.RetryPolicy;
import io.totemic.replicated.Place;
import io.totemic.replicated.StateKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** A queue of encoded jobs: a replica on a node, or the way of a client to its node. Safe from any thread. */
@InternalApi
public interface QueueStore {

    StateKind KIND = StateKind.of("queue");

    int SLOTS_MAX = 1_024;

    /** How long running handlers may take when their queue is closed. */
    Duration CLOSED_WITHIN = Duration.ofSeconds(3);

    record Dead(String id, Bytes value, int attempts, String error) {}

    /** The counts, and a page of the dead jobs. */
    record Survey(JobCounts counts, List<Dead> dead) {}

    /** Empty if nothing was changed. */
    CompletionStage<Optional<Place>> put(NewJob job);

    CompletionStage<Boolean> cancel(String id);

    CompletionStage<Boolean> retry(String id);

    /** With the dead jobs after this id, or with none if it is null. */
    CompletionStage<Survey> survey(String deadAfter);

    /** The receiver must only pass each delivery on, and have it ended once. */
    Subscription consume(int slots, RetryPolicy policy, Consumer<Delivery> receiver);

    CompletionStage<?> destroy();

    boolean isClosed();

    void close();
}
