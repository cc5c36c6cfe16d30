/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.queue.Job;
import io.totemic.queue.Redelivery;
import io.totemic.queue.WorkQueue;
import io.totemic.simulation.kit.SimulatedClient;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Healthy consumers meet some jobs that fail everywhere, and exports that never end and take all slots but one. Short
 * jobs must find that slot.
 */
final class BusyConsumers implements CarelessUsers.Crowd {

    private static final int CONSUMERS = 3;
    private static final int SLOTS = 2;

    /** Ten different jobs that fail would be an outage. */
    private static final int BAD_JOBS_MAX = 9;

    /** The longest rest of a consumer at which several jobs have failed. */
    private static final Duration REST = Duration.ofSeconds(16);

    private static final int STEPS_PER_SHORT_JOB = 5;
    private static final Redelivery BRISK =
            Redelivery.DEFAULT.withMaxAttempts(5).withBackoff(Duration.ZERO, Duration.ZERO);

    /** Any other job is a short one, whose value is the time of its put. */
    private static final long EXPORT = -1;

    private static final long BAD = -2;

    private final Stage stage;
    private final WorkQueue<Long> producer;
    private final Queue<Long> script = new ArrayDeque<>();
    private final Headway slot = new Headway("the free slot", REST);

    BusyConsumers(final Stage stage, final Supplier<SimulatedClient> clients) {
        this.stage = stage;
        producer = queueOf(clients.get());
        for (int consumer = 0; consumer < CONSUMERS; consumer++) {
            queueOf(clients.get()).consumeAsync(SLOTS, BRISK, this::handle);
        }
        script.addAll(Collections.nCopies(CONSUMERS, EXPORT));
        script.addAll(Collections.nCopies(stage.random().nextInt(BAD_JOBS_MAX + 1), BAD));
        script.add(stage.now().toMillis());
        script.addAll(Collections.nCopies(CONSUMERS * (SLOTS - 1) - 1, EXPORT));
    }

    private static WorkQueue<Long> queueOf(final SimulatedClient client) {
        return client.totemic().queue("exports", Long.class);
    }

    private CompletionStage<?> handle(final Job<Long> job) {
        if (job.value() == EXPORT) {
            return job.whenLost();
        }
        if (job.value() == BAD) {
            return CompletableFuture.failedFuture(new IllegalArgumentException("a bad job"));
        }
        slot.reach(job.value());
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void step() {
        if (slot.servedUntil().isZero() || script.isEmpty()) {
            if (stage.isDrawn(STEPS_PER_SHORT_JOB)) {
                producer.put(stage.now().toMillis());
            }
        } else {
            producer.put(script.remove());
        }
    }

    @Override
    public List<Served> users() {
        return List.of(slot);
    }
}
