/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import io.totemic.annotation.InternalApi;
import io.totemic.async.Hindrance;
import io.totemic.map.Refusals;
import io.totemic.map.Subscription;
import io.totemic.map.data.Bytes;
import io.totemic.queue.data.ConsumerTerms;
import io.totemic.queue.data.NewJob;
import io.totemic.replicated.Place;
import io.totemic.replicated.StateKind;
import io.totemic.replicated.StateLimits;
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

    /** The last two fields are null if they are not known. */
    record Dead(String id, Bytes value, int attempts, String error, DeadJob.Cause cause, Long diedMs) {}

    /** {@code nextMs} is null if the job is suspended, or the node cannot follow the schedule. */
    record Repeated(String id, String schedule, Long nextMs) {}

    /** The counts, a page of the dead jobs, and one of the repeated jobs. */
    record Survey(JobCounts counts, List<Dead> dead, List<Repeated> repeated) {}

    /**
     * What a put has done.
     *
     * @param place null if nothing was changed
     * @param found what had the id before; a node may tell a client null in place of {@link Submission#ADDED}
     */
    record Placed(Place place, Submission found) {}

    CompletionStage<Placed> put(NewJob job);

    CompletionStage<Boolean> cancel(String id);

    CompletionStage<Boolean> retry(String id);

    /** Like the next two, this needs no thread for callbacks, and throws its failure. The job has no schedule. */
    Placed putAndWait(NewJob job);

    boolean cancelAndWait(String id);

    boolean retryAndWait(String id);

    /** With the dead and the repeated jobs after these ids. An id that is null asks for none. */
    CompletionStage<Survey> survey(String deadAfter, String repeatedAfter);

    /** The receiver must only pass each delivery on, and have it ended once. */
    Subscription consume(int slots, ConsumerTerms terms, Consumer<Delivery> receiver);

    default CompletionStage<Void> setLimits(final StateLimits limits) {
        return Refusals.ofLimits();
    }

    CompletionStage<?> destroy();

    /** Empty unless this store is open, and has been refused what its consumers need. */
    default Optional<Hindrance> hindrance() {
        return Optional.empty();
    }

    boolean isClosed();

    void close();
}
