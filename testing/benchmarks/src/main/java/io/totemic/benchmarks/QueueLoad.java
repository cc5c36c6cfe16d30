/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import io.totemic.queue.JobCounts;
import io.totemic.queue.Redelivery;
import io.totemic.queue.WorkQueue;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Puts and does jobs on all nodes. It puts one for each that it does, so the backlog of the queue stays as it is. */
final class QueueLoad {
    private static final int SLOTS = LargeStateScenario.IN_FLIGHT / LargeStateScenario.NODES + 1;

    private final List<WorkQueue<String>> queues;
    private final String value;

    /** Handlers that wait for their permit to finish, or permits that wait for a handler. One of the two is empty. */
    private final Queue<CompletableFuture<Runnable>> handlers = new ArrayDeque<>();

    private final Queue<Runnable> permits = new ArrayDeque<>();

    QueueLoad(final List<WorkQueue<String>> queues, final String value) {
        this.queues = queues;
        this.value = value;
        // Handlers hold their jobs while the other queue has its turn.
        final Redelivery patient = Redelivery.DEFAULT.withAckWait(Duration.ofHours(1));
        queues.forEach(queue -> queue.consumeAsync(
                SLOTS,
                patient,
                job -> awaitPermit().thenAccept(permit -> job.whenAcknowledged().thenRun(permit))));
    }

    private synchronized CompletionStage<Runnable> awaitPermit() {
        if (!permits.isEmpty()) {
            return CompletableFuture.completedFuture(permits.remove());
        }
        final CompletableFuture<Runnable> handler = new CompletableFuture<>();
        handlers.add(handler);
        return handler;
    }

    /** Lets one handler finish, and completes when its job is acknowledged. */
    private CompletionStage<Void> finishOne() {
        final CompletableFuture<Void> acknowledged = new CompletableFuture<>();
        final Runnable permit = () -> acknowledged.complete(null);
        handlerFor(permit).ifPresent(handler -> handler.complete(permit));
        return acknowledged;
    }

    private synchronized Optional<CompletableFuture<Runnable>> handlerFor(final Runnable permit) {
        if (handlers.isEmpty()) {
            permits.add(permit);
        }
        return Optional.ofNullable(handlers.poll());
    }

    CrowdScenario.Cost costOfJob(final int jobs) throws InterruptedException {
        return CrowdScenario.costOf(
                        1,
                        once -> LargeStateScenario.callAll(
                                jobs,
                                i -> queues.get(i % queues.size()).put(value).thenCompose(place -> finishOne())))
                .sharedBy(jobs);
    }

    /** Fails unless so many jobs are left. */
    void destroy(final int backlog) {
        final JobCounts left = queues.get(0).counts().toCompletableFuture().join();
        ScenarioFailure.unless(
                left.waiting() + left.ready() + left.claimed() == backlog,
                "expected " + backlog + " jobs, but found " + left);
        queues.get(0).destroy().toCompletableFuture().join();
    }
}
