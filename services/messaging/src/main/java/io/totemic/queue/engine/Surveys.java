/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.queue.DeadJob;
import io.totemic.queue.JobCounts;
import io.totemic.queue.QueueStore;
import io.totemic.queue.core.Detail;
import io.totemic.queue.core.JobTable;
import io.totemic.queue.core.Phase;
import io.totemic.queue.core.QueueState;
import io.totemic.queue.core.StoredJob;
import io.totemic.queue.core.Suspensions;
import io.totemic.queue.core.Worker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** What applications and operators are told of a queue at this instant of their node's clock. */
record Surveys(QueueState state, long nowMs) {

    /** A run that has not begun so long after it was due is late. */
    static final long LATE_AFTER_MS = 60_000;

    private static final int PAGE_BYTES = 256 * 1024;
    private static final int PAGE_JOBS = 1_000;

    /** Bounds the time of a look at a queue with very many schedules. */
    private static final int LOOKED_AT_MAX = 10_000;

    private static final List<Phase> READY = List.of(Phase.READY, Phase.HELD_BACK, Phase.PARKED);

    /** An id that is null asks for none of those jobs. */
    QueueStore.Survey survey(final String deadAfter, final String repeatedAfter) {
        final List<QueueStore.Repeated> repeated = repeatedAfter == null
                ? List.of()
                : state.jobs()
                        .repeatedFrom(repeatedAfter + Character.MIN_VALUE)
                        .limit(PAGE_JOBS)
                        .map(job -> new QueueStore.Repeated(
                                job.id(),
                                job.repetition().schedule(),
                                isSuspended(job) ? null : nextRunOf(job).orElse(null)))
                        .toList();
        return new QueueStore.Survey(counts(), deadAfter == null ? List.of() : deadAfter(deadAfter), repeated);
    }

    JobCounts counts() {
        final JobTable jobs = state.jobs();
        final int ready = READY.stream()
                        .mapToInt(phase -> jobs.in(phase).size())
                        .sum()
                - (int) suspended().filter(job -> READY.contains(job.phase())).count();
        final int claimed = jobs.in(Phase.CLAIMED).size();
        return new JobCounts(jobs.byId().size() - ready - claimed - jobs.deadCount(), ready, claimed, jobs.deadCount());
    }

    private List<QueueStore.Dead> deadAfter(final String id) {
        final List<QueueStore.Dead> page = new ArrayList<>();
        long bytes = 0;
        for (final StoredJob job :
                state.jobs().deadFrom(id + Character.MIN_VALUE).limit(PAGE_JOBS).toList()) {
            bytes += job.bytes() - StoredJob.OVERHEAD_BYTES;
            if (bytes > PAGE_BYTES && !page.isEmpty()) {
                break;
            }
            page.add(new QueueStore.Dead(
                    job.id(), job.value(), job.attempts(), job.error(), causeOf(job), diedMsOf(job)));
        }
        return page;
    }

    /** Null if it is not known. */
    static DeadJob.Cause causeOf(final StoredJob job) {
        if (!(job.detail() instanceof Detail.Death death)) {
            return null;
        }
        return job.error().startsWith(Worker.LOST_TOO_OFTEN.error()) ? DeadJob.Cause.LOST : death.cause();
    }

    /** Null if it is not known. A job that has no date yet has only just died. */
    Long diedMsOf(final StoredJob job) {
        if (!(job.detail() instanceof Detail.Death death)) {
            return null;
        }
        return job.phase() == Phase.UNDATED ? nowMs : death.atMs();
    }

    /** Since when the job at the head of the line has been due; 0 if no job is ready. */
    long oldestReadyMs() {
        return READY.stream()
                .flatMap(phase -> state.jobs().in(phase).stream().filter(job -> !isSuspended(job)).findFirst().stream())
                .mapToLong(job -> Math.max(0, nowMs - job.dueMs()))
                .max()
                .orElse(0);
    }

    /** The jobs that are ready while the queue has no consumer, or only such as offer no slot. */
    int unattended() {
        return state.consumers().isAnyWorking() ? 0 : counts().ready();
    }

    /** Empty if this node cannot follow the schedule. */
    Optional<Long> nextRunOf(final StoredJob job) {
        final boolean isChanged = !job.repetition().former().isEmpty();
        return switch (job.phase()) {
            case UNPLANNED -> Timekeeper.nextOf(job);
            case STARTING ->
                isChanged && job.dueMs() <= nowMs
                        ? Optional.of(job.dueMs())
                        : Timekeeper.nextOf(job.repetition().schedule(), nowMs, nowMs);
            default -> Optional.of(job.dueMs());
        };
    }

    boolean isSuspended(final StoredJob job) {
        return Suspensions.isSuspended(state, job);
    }

    Stream<StoredJob> suspended() {
        return state.jobs().repeatedFrom("").limit(LOOKED_AT_MAX).filter(this::isSuspended);
    }

    /** The repeated jobs that no handler has, and that are not suspended. */
    private Stream<StoredJob> betweenRuns() {
        return state.jobs()
                .repeatedFrom("")
                .limit(LOOKED_AT_MAX)
                .filter(job -> job.phase() != Phase.CLAIMED && !isSuspended(job));
    }

    OptionalLong nextRunMs() {
        return betweenRuns()
                .flatMap(job -> nextRunOf(job).stream())
                .mapToLong(ms -> ms)
                .min();
    }

    /** The repeated jobs whose runs should have begun, or whose schedules cannot be followed. */
    Stream<StoredJob> late() {
        return betweenRuns()
                .filter(job -> job.attempts() == 0)
                .filter(job ->
                        nextRunOf(job).filter(ms -> ms > nowMs - LATE_AFTER_MS).isEmpty());
    }
}
