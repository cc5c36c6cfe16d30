/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.queue.Job;
import io.totemic.queue.Redelivery;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Each instance puts jobs and consumes them. Each confirmed job must be done, each id must name one job, and each claim
 * of a job must have a token of its own.
 */
final class Jobs implements Workload {
    private static final String QUEUE = "orders";
    private static final int SLOTS = 2;
    private static final Duration WORK_MAX = Duration.ofMillis(200);

    /** No claim runs out, so the job of a sick consumer returns only if the cluster takes it back. It then waits for
     * nothing, so that the limits of time hold for the takeover alone. {@link Deploy} has the default rules. */
    private static final Redelivery PATIENT = Redelivery.RENEWING
            .withMaxAttempts(1_000)
            .withBackoff(Duration.ZERO, Duration.ZERO)
            .withPauseAfterLoss(Duration.ZERO);

    private record Running(String name, Duration end, CompletableFuture<Void> done) {}

    private final Stage stage;
    private final Places ids;
    private final Outcomes jobs;
    private final Set<String> done = new HashSet<>();
    private final Set<String> claims = new HashSet<>();

    Jobs(final Stage stage) {
        this.stage = stage;
        ids = new Places("JobIds", stage.findings());
        jobs = new Outcomes("job", stage.cluster(), stage.findings());
    }

    @Override
    public Worker open(final Instance instance) {
        final WorkQueue<String> queue = instance.queue(QUEUE);
        final List<Running> running = new ArrayList<>();
        final Pace pace = new Pace(stage, jobs);
        queue.consumeAsync(SLOTS, PATIENT, job -> {
            final CompletableFuture<Void> handled = new CompletableFuture<>();
            instance.soon(() -> {
                onClaimed(job);
                running.add(new Running(job.value(), stage.now().plus(stage.upTo(WORK_MAX)), handled));
            });
            return handled;
        });
        return () -> {
            running.stream().filter(job -> job.end.compareTo(stage.now()) <= 0).forEach(this::finish);
            running.removeIf(job -> job.done.isDone());
            if (pace.isDue(stage.setup().pause())) {
                put(instance, queue, pace);
            }
        };
    }

    private void put(final Instance instance, final WorkQueue<String> queue, final Pace pace) {
        final String name = jobs.nextName();
        final Place before = ids.greatest();
        instance.await(
                pace.count(queue.put(name)),
                place -> {
                    ids.onConfirmed(place, name, before);
                    jobs.onConfirmed(name);
                    if (done.contains(name)) {
                        jobs.settle(name);
                    }
                },
                reason -> jobs.onNotDone(name, reason));
    }

    private void onClaimed(final Job<String> job) {
        // The id of a job without one of its own is a colon and its place.
        ids.onNamed(job.id().substring(1), job.value());
        jobs.onSeen(job.value());
        stage.findings()
                .check(
                        claims.add(job.value() + " " + job.token()),
                        () -> "Tokens: " + job.value() + " is claimed twice under " + job.token());
    }

    private void finish(final Running job) {
        done.add(job.name);
        jobs.settle(job.name);
        job.done.complete(null);
    }

    /** A job that is lost, or stays with a sick consumer, holds this moment back for ever. */
    @Override
    public Duration servedUntil() {
        return jobs.owed().values().stream().findFirst().orElse(jobs.lastConfirmed());
    }

    @Override
    public boolean needsRoom() {
        return true;
    }

    /** The jobs that were confirmed have been done, or the cluster would not count as serving. */
    @Override
    public CompletionStage<?> audit(final Instance reader) {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void mayHaveLost(final Duration since) {
        jobs.mayHaveLost(since);
    }

    @Override
    public String toString() {
        return "the queue, whose oldest open job is "
                + jobs.owed().keySet().stream().findFirst().orElse("none") + ",";
    }
}
