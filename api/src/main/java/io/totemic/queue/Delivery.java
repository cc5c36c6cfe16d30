/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import io.totemic.annotation.InternalApi;
import io.totemic.map.data.Bytes;
import io.totemic.queue.data.JobClaim;
import io.totemic.queue.data.JobEnd;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * An encoded job with its consumer.
 *
 * @param verdict true when the acknowledgement is stored, and false when the claim is lost. It stays open after any
 *     other end, and completes on a thread that must not be held up.
 */
@InternalApi
public record Delivery(
        JobClaim claim,
        Bytes value,
        int attempt,
        long dueMs,
        LongSupplier skipped,
        String context,
        CompletableFuture<Boolean> verdict,
        Line line) {

    /** The way back to the queue. */
    public interface Line {
        /** Called exactly once, also after a loss, because the slot is taken until then. */
        void end(JobClaim claim, JobEnd how);

        CompletionStage<Boolean> extend(JobClaim claim, int seconds);

        /** False while the queue may have taken claims away, and has not said so yet. Safe from any thread. */
        default boolean areClaimsCertain() {
            return true;
        }
    }

    public void end(final JobEnd how) {
        line.end(claim, how);
    }

    /** What is needed to end the job. It keeps nothing alive that the queue may have dropped. */
    public Delivery withoutValue() {
        return new Delivery(claim, Bytes.of(new byte[0]), attempt, dueMs, () -> 0, "", verdict, line);
    }

    public boolean isLost() {
        return !verdict.getNow(true);
    }
}
