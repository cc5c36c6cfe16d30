/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.gateway;

import io.totemic.client.wire.Answer;
import io.totemic.client.wire.Call;
import io.totemic.queue.engine.ProxyQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The calls of clients to queues, other than those of consumers. Part of the actor. */
record QueueRequests(RunningCalls running) {

    void begin(final Question question, final ProxyQueue queue, final long arrivedNs) {
        final CompletableFuture<Answer> outcome = make(question.call(), queue).toCompletableFuture();
        running.add(question, outcome, outcome, queue::isClosed, arrivedNs);
    }

    private static CompletionStage<Answer> make(final Call call, final ProxyQueue queue) {
        if (call instanceof Call.PutJob put) {
            return queue.put(put.toJob()).thenApply(place -> new Answer.Effect(place.isPresent(), place.orElse(null)));
        }
        if (call instanceof Call.CancelJob cancel) {
            return queue.cancel(cancel.id()).thenApply(Answer.Effect::of);
        }
        if (call instanceof Call.RetryJob retry) {
            return queue.retry(retry.id()).thenApply(Answer.Effect::of);
        }
        if (call instanceof Call.CountJobs count) {
            return queue.survey(count.deadAfter())
                    .thenApply(survey -> new Answer.Counts(survey.counts(), survey.dead()));
        }
        return queue.destroy().thenApply(done -> new Answer.Done());
    }
}
