/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import io.totemic.annotation.DoNotImplement;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletionStage;

/** One delivery of a job to a handler. Safe from any thread. */
@DoNotImplement
public interface Job<T> {

    /** The id that the producer gave, or one that the queue chose. All attempts have the same. */
    String id();

    T value();

    /** The number of this attempt, from 1. */
    int attempt();

    /**
     * The instant of {@link Due#at}, or the occurrence of a schedule. For other jobs it is the time of the {@code put}
     * plus any delay, by the clock of the node that took that call.
     */
    Instant due();

    /**
     * How many occurrences after {@link #due} were missed too, and get no run of their own. If a timer of one second is
     * due at 12:00:00 and has skipped 3, its next run is due at 12:00:04. For a cron expression, the count ends at a
     * thousand.
     */
    long skipped();

    /** The fencing token of this claim, which is greater than those of all earlier claims of the job. */
    Place token();

    /** Keeps the job for at least so long from now, beyond its {@code ackWait}; false if it is lost. */
    CompletionStage<Boolean> extend(Duration time);

    /**
     * Completes if the job is cancelled, or may have gone to another consumer. The handler can stop then: its return no
     * longer acknowledges the job. A handler that has not asked for this cannot have stopped early, so its late success
     * counts unless the job has been claimed again. Also completes if an acknowledgement could not be confirmed.
     */
    CompletionStage<Void> whenLost();

    /** Completes when the handler has returned and the cluster has stored that. The job gets no further claim then. */
    CompletionStage<Void> whenAcknowledged();
}
