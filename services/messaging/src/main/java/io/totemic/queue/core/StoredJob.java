/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import io.totemic.map.data.Bytes;
import io.totemic.queue.data.JobClaim;
import io.totemic.replicated.Place;
import java.util.Comparator;

/**
 * A job as all replicas hold it.
 *
 * @param dueMs the instant that its handler is told
 * @param attempts the claims that have counted, the current one included
 * @param error why the last attempt has failed; may be empty
 * @param repetition null unless the job is repeated
 * @param holder null unless the job is claimed
 */
public record StoredJob(
        String id,
        Bytes value,
        Phase phase,
        long rank,
        long dueMs,
        int attempts,
        String error,
        Repetition repetition,
        Holder holder) {

    /** About the memory that a job needs beside its value and its texts. */
    public static final int OVERHEAD_BYTES = 240;

    static final Comparator<StoredJob> BY_RANK =
            Comparator.comparingLong(StoredJob::rank).thenComparing(StoredJob::id);

    private static final int STRING_BYTES = 48;

    /** All occurrences of the schedule up to {@code coveredMs} have become ready, alone or together. */
    public record Repetition(String schedule, long coveredMs) {}

    /** A job that its consumer gives back returns to {@code readyRank}, ahead of later jobs. */
    public record Holder(ConsumerId consumer, Place token, long readyRank) {}

    public StoredJob {
        if ((phase == Phase.CLAIMED) != (holder != null)
                || (repetition == null && (phase == Phase.STARTING || phase == Phase.UNPLANNED))) {
            throw new IllegalArgumentException("job " + id + " lacks what phase " + phase + " needs");
        }
    }

    /** Stands for a position among the jobs of one phase. */
    static StoredJob position(final long rank, final String id) {
        return new StoredJob(id, null, Phase.DEAD, rank, 0, 0, "", null, null);
    }

    public long bytes() {
        return OVERHEAD_BYTES
                + 2L * id.length()
                + value.length()
                + bytesOf(error)
                + (repetition == null ? 0 : bytesOf(repetition.schedule));
    }

    static long bytesOf(final String text) {
        return text.isEmpty() ? 0 : STRING_BYTES + 2L * text.length();
    }

    /** The current claim of a job that has one. */
    public JobClaim claim() {
        return new JobClaim(id, holder.token);
    }

    StoredJob in(final Phase next, final long nextRank) {
        return new StoredJob(id, value, next, nextRank, dueMs, attempts, error, repetition, null);
    }

    StoredJob claimedBy(final Holder next, final long untilTick) {
        return new StoredJob(id, value, Phase.CLAIMED, untilTick, dueMs, attempts, error, repetition, next);
    }

    StoredJob withAttempts(final int count, final String lastError) {
        return new StoredJob(id, value, phase, rank, dueMs, count, lastError, repetition, holder);
    }

    /** This repeated job, as it stands for the occurrences from {@code firstMs} to {@code coveredMs}. */
    StoredJob covering(final long firstMs, final long coveredMs) {
        return new StoredJob(
                id,
                value,
                phase,
                rank,
                firstMs,
                attempts,
                error,
                new Repetition(repetition.schedule, coveredMs),
                holder);
    }

    StoredJob redefined(final Bytes nextValue, final String schedule) {
        return new StoredJob(
                id,
                nextValue,
                phase,
                rank,
                dueMs,
                attempts,
                error,
                new Repetition(schedule, repetition.coveredMs),
                holder);
    }
}
