/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import io.totemic.map.data.Bytes;
import io.totemic.protocol.RareBranch;
import java.util.OptionalLong;
import java.util.function.ObjLongConsumer;

/** The rules for all that depends on the wall clocks: timers, repeated jobs, and the dates of dead jobs. */
final class Schedules {

    private Schedules() {}

    /** Each instance of an application declares its schedules at its start, and a new release may change them. */
    static StoredJob redefined(final Step step, final StoredJob job, final Bytes value, final String schedule) {
        final Repetition before = job.repetition();
        if (before.schedule().equals(schedule)) {
            return job.redefined(value, before);
        }
        final boolean mayBeDue = step.isSecondEdition()
                && job.phase() != Phase.STARTING
                && before.former().isEmpty();
        final StoredJob next =
                job.redefined(value, before.changedTo(schedule, mayBeDue ? before.schedule() : before.former()));
        return switch (job.phase()) {
            case TIMED, PARKED -> next.in(Phase.STARTING, step.nextSequence());
            case UNPLANNED -> next.in(step.isSecondEdition() ? Phase.UNPLANNED : Phase.STARTING, step.nextSequence());
            default -> next;
        };
    }

    static void noticeChange(final Step step, final StoredJob before, final String schedule) {
        if (!before.repetition().schedule().equals(schedule)) {
            step.notice(
                    Notices.Kind.RESCHEDULED,
                    before.id(),
                    "from \"" + before.repetition().schedule() + "\" to \"" + schedule + "\"");
        }
    }

    static void plan(final Step step, final QueueCommand.Occurrence next) {
        final StoredJob job = step.job(next.id());
        if (job == null || job.phase() != Phase.UNPLANNED || job.rank() != next.rank()) {
            return;
        }
        final StoredJob planned = job.dueAt(next.atMs());
        if (!job.repetition().former().isEmpty()) {
            step.keep(planned.in(Phase.STARTING, step.nextSequence()));
            return;
        }
        step.keep(planned.in(Phase.TIMED, next.atMs()));
        if (next.atMs() <= step.clocks.passedMs().orElse(Long.MIN_VALUE)) {
            // Only new reports cover all the occurrences that were missed.
            RareBranch.OCCURRENCES_MISSED.reach();
            step.clocks = ClockReports.NONE;
        }
    }

    /** Does all that the reports of the clocks allow. */
    static void advance(final Step step) {
        if (!step.consumers.byId().isEmpty()) {
            step.forEachUpTo(Phase.PARKED, Long.MAX_VALUE, job -> unpark(step, job));
        }
        if (step.clocks.byNode().isEmpty()) {
            return;
        }
        pass(step);
        forEachDated(step, Phase.STARTING, (job, nowMs) -> start(step, job, nowMs));
        if (step.isSecondEdition()) {
            forEachDated(step, Phase.UNDATED, (job, nowMs) -> date(step, job, nowMs));
            // No further report may come for what is due already.
            pass(step);
        }
    }

    /** Only new reports cover all the occurrences that were missed. */
    private static void unpark(final Step step, final StoredJob job) {
        step.keep(job.in(Phase.TIMED, job.rank()));
        step.clocks = ClockReports.NONE;
    }

    private static void pass(final Step step) {
        step.clocks.passedMs().ifPresent(passedMs -> {
            step.forEachUpTo(Phase.TIMED, passedMs, job -> onPassed(step, job, passedMs));
            step.forEachUpTo(Phase.EXPIRING, passedMs, job -> step.drop(job.id()));
        });
    }

    private static void onPassed(final Step step, final StoredJob job, final long passedMs) {
        if (job.repetition() == null) {
            step.makeReady(job);
        } else if (step.consumers.byId().isEmpty()) {
            step.keep(job.in(Phase.PARKED, job.rank()));
        } else {
            step.makeReady(job.covering(job.dueMs(), passedMs));
        }
    }

    /** Moves the jobs for which the clocks have told the time since they entered the phase. */
    private static void forEachDated(final Step step, final Phase phase, final ObjLongConsumer<StoredJob> move) {
        for (int moves = 0; moves < Step.MOVES_MAX && !step.jobs.in(phase).isEmpty(); moves++) {
            final StoredJob job = step.jobs.in(phase).first();
            final OptionalLong nowMs = step.clocks.estimateAfter(job.rank());
            if (nowMs.isEmpty()) {
                return;
            }
            move.accept(job, nowMs.getAsLong());
        }
    }

    /** A new schedule counts from now, but a run that the former one has made due comes first. */
    private static void start(final Step step, final StoredJob job, final long nowMs) {
        final Repetition repetition = job.repetition();
        final StoredJob changed = job.redefined(job.value(), repetition.changedTo(repetition.schedule(), ""));
        if (!repetition.former().isEmpty() && job.dueMs() <= nowMs) {
            RareBranch.DUE_RUN_OUTLIVES_ITS_SCHEDULE.reach();
            step.keep(changed.in(Phase.TIMED, job.dueMs()));
        } else {
            final long startMs = Math.max(nowMs, repetition.coveredMs());
            step.keep(changed.covering(startMs, startMs).in(Phase.UNPLANNED, step.nextSequence()));
        }
    }

    private static void date(final Step step, final StoredJob job, final long nowMs) {
        final Detail.Death undated = (Detail.Death) job.detail();
        final Detail death = new Detail.Death(undated.cause(), nowMs, undated.keptS());
        step.keep(
                undated.keptS() == null
                        ? job.in(Phase.DEAD, 0, death)
                        : job.in(Phase.EXPIRING, nowMs + 1_000L * undated.keptS(), death));
    }
}
