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
 * @param detail null in the first edition, and in most phases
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
        Holder holder,
        Trail trail,
        Detail detail) {

    /** About the memory that a job needs beside its value and its texts. */
    public static final int OVERHEAD_BYTES = 240;

    static final Comparator<StoredJob> BY_RANK =
            Comparator.comparingLong(StoredJob::rank).thenComparing(StoredJob::id);

    private static final int STRING_BYTES = 48;

    /** A job that its consumer gives back returns to {@code readyRank}, ahead of later jobs. */
    public record Holder(ConsumerId consumer, Place token, long readyRank) {}

    public StoredJob {
        final boolean hasItsDetail = switch (phase) {
            case HELD_BACK -> detail instanceof Detail.Patience;
            case ORPHANED -> detail instanceof Detail.Awaited;
            case FOLLOWING -> detail instanceof Detail.Later;
            case UNDATED, EXPIRING -> detail instanceof Detail.Death;
            case DEAD -> detail == null || detail instanceof Detail.Death;
            default -> detail == null;
        };
        if ((phase == Phase.CLAIMED) != (holder != null)
                || !hasItsDetail
                || (repetition == null && (phase == Phase.STARTING || phase == Phase.UNPLANNED))) {
            throw new IllegalArgumentException("job " + id + " lacks what phase " + phase + " needs");
        }
    }

    /** A job that has had no attempt. */
    static StoredJob of(
            final String id, final Bytes value, final Phase phase, final long rank, final Repetition repetition) {
        return new StoredJob(id, value, phase, rank, 0, 0, "", repetition, null, Trail.NONE, null);
    }

    /** Stands for a position among the jobs of one phase. */
    static StoredJob position(final long rank, final String id) {
        return of(id, null, Phase.DEAD, rank, null);
    }

    public long bytes() {
        return OVERHEAD_BYTES
                + 2L * id.length()
                + value.length()
                + bytesOf(error)
                + (repetition == null ? 0 : repetition.bytes())
                + trail.bytes();
    }

    static long bytesOf(final String text) {
        return text.isEmpty() ? 0 : STRING_BYTES + 2L * text.length();
    }

    /** The current claim of a job that has one. */
    public JobClaim claim() {
        return new JobClaim(id, holder.token);
    }

    /** The nearest job that the first edition can hold. A follower becomes a job of its own, so that none is lost. */
    public StoredJob inFirstEdition() {
        final Phase known = switch (phase) {
            case HELD_BACK -> Phase.READY;
            case ORPHANED -> Phase.DELAYED;
            case FOLLOWING -> ((Detail.Later) detail).phase();
            case UNDATED, EXPIRING -> Phase.DEAD;
            default -> phase;
        };
        final Repetition plain =
                repetition == null ? null : new Repetition(repetition.schedule(), repetition.coveredMs());
        return new StoredJob(
                id, value, known, phase.isDead() ? 0 : rank, dueMs, attempts, error, plain, holder, Trail.NONE, null);
    }

    StoredJob in(final Phase next, final long nextRank) {
        return in(next, nextRank, null);
    }

    StoredJob in(final Phase next, final long nextRank, final Detail nextDetail) {
        return new StoredJob(id, value, next, nextRank, dueMs, attempts, error, repetition, null, trail, nextDetail);
    }

    StoredJob claimedBy(final Holder next, final long untilTick) {
        return new StoredJob(
                id, value, Phase.CLAIMED, untilTick, dueMs, attempts, error, repetition, next, trail, null);
    }

    StoredJob withAttempts(final int count, final String lastError) {
        return new StoredJob(id, value, phase, rank, dueMs, count, lastError, repetition, holder, trail, detail);
    }

    StoredJob with(final Trail next) {
        return new StoredJob(id, value, phase, rank, dueMs, attempts, error, repetition, holder, next, detail);
    }

    StoredJob withId(final String next) {
        return new StoredJob(next, value, phase, rank, dueMs, attempts, error, repetition, holder, trail, detail);
    }

    StoredJob dueAt(final long ms) {
        return new StoredJob(id, value, phase, rank, ms, attempts, error, repetition, holder, trail, detail);
    }

    /** This repeated job, as it stands for the occurrences from {@code firstMs} to {@code coveredMs}. */
    StoredJob covering(final long firstMs, final long coveredMs) {
        return dueAt(firstMs).redefined(value, repetition.covering(coveredMs));
    }

    StoredJob redefined(final Bytes nextValue, final Repetition next) {
        return new StoredJob(id, nextValue, phase, rank, dueMs, attempts, error, next, holder, trail, detail);
    }
}
