/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

/**
 * What makes a job a repeated one. The first edition has only the first two fields.
 *
 * @param coveredMs all occurrences up to this instant have become ready, alone or together
 * @param former the schedule before a change, until it is known whether that one was due; otherwise empty
 * @param isDeclared whether the job goes when no consumer declares it any more
 * @param superseded the declared schedule that a later release has replaced; may be empty
 */
public record Repetition(String schedule, long coveredMs, String former, boolean isDeclared, String superseded) {

    public Repetition(final String schedule, final long coveredMs) {
        this(schedule, coveredMs, "", false, "");
    }

    long bytes() {
        return StoredJob.bytesOf(schedule) + StoredJob.bytesOf(former) + StoredJob.bytesOf(superseded);
    }

    Repetition covering(final long ms) {
        return new Repetition(schedule, ms, former, isDeclared, superseded);
    }

    Repetition changedTo(final String next, final String nextFormer) {
        return new Repetition(next, coveredMs, nextFormer, isDeclared, superseded);
    }

    Repetition declared(final String nextSuperseded) {
        return new Repetition(schedule, coveredMs, former, true, nextSuperseded);
    }
}
