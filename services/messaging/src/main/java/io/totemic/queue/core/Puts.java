/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import io.totemic.queue.Submission;
import io.totemic.queue.data.NewJob;
import java.util.Optional;

/** The rules by which producers and operators add, replace and remove jobs. */
final class Puts {

    private Puts() {}

    static QueueResult put(final Step step, final QueueCommand.Put put) {
        final NewJob wanted = step.isSecondEdition() ? put.job() : put.job().basic();
        final String id = wanted.id() == null ? NewJob.OWN + step.place : wanted.id();
        final StoredJob before = step.job(id);
        final JobTable next;
        if (before == null) {
            next = step.jobs.with(newJob(step, id, wanted, put));
        } else if (wanted.replaces() && before.repetition() == null) {
            next = replace(step, before, newJob(step, id, wanted, put));
        } else {
            final StoredJob job = before.repetition() == null || wanted.schedule() == null
                    ? before
                    : Schedules.redefined(step, before, wanted.value(), wanted.schedule());
            if (job.equals(before)) {
                return step.isSecondEdition() ? new QueueResult.Taken(stateOf(before)) : QueueResult.of(false);
            }
            next = step.jobs.with(job);
        }
        if (next.bytes() > Math.max(step.jobs.bytes(), put.limitBytes())) {
            return new QueueResult.Full(next.bytes());
        }
        step.jobs = next;
        step.limitBytes = put.limitBytes();
        if (wanted.schedule() == null) {
            step.count(Tally.PUT);
        } else if (before != null) {
            Schedules.noticeChange(step, before, wanted.schedule());
        }
        return new QueueResult.Added(
                step.place, before == null || !step.isSecondEdition() ? Submission.ADDED : stateOf(before));
    }

    /** Another put may have come first, and its job must stay. */
    static QueueResult putOverDead(final Step step, final QueueCommand.Put put) {
        final JobTable withDead = step.jobs;
        final StoredJob found =
                put.job().id() == null ? null : step.job(put.job().id());
        if (found != null && found.phase().isDead()) {
            step.drop(found.id());
        }
        final QueueResult result = put(step, put);
        if (result instanceof QueueResult.Full) {
            step.jobs = withDead;
        }
        return result;
    }

    private static Submission stateOf(final StoredJob job) {
        if (job.repetition() != null) {
            return Submission.REPEATED;
        }
        if (job.phase().isDead()) {
            return Submission.DEAD;
        }
        return job.phase() == Phase.CLAIMED ? Submission.RUNNING : Submission.WAITING;
    }

    private static StoredJob newJob(final Step step, final String id, final NewJob wanted, final QueueCommand.Put put) {
        final long dueMs = wanted.atMs() == null ? put.sentMs() + 1_000L * wanted.delayS() : wanted.atMs();
        final Repetition repetition = wanted.schedule() == null ? null : new Repetition(wanted.schedule(), 0);
        final StoredJob job = StoredJob.of(
                        id,
                        wanted.value(),
                        repetition == null ? Phase.READY : Phase.STARTING,
                        step.nextSequence(),
                        repetition)
                .dueAt(dueMs)
                .with(Trail.beginningWith(wanted.context()));
        if (wanted.delayS() > 0) {
            return job.in(Phase.DELAYED, step.tickAfter(wanted.delayS(), put.spareTicks()));
        }
        return wanted.atMs() == null ? job : job.in(Phase.TIMED, dueMs);
    }

    /** Behind a claim, the new job waits under an id of its own, so that the first edition can hold it too. */
    private static JobTable replace(final Step step, final StoredJob before, final StoredJob fresh) {
        if (before.phase() != Phase.CLAIMED) {
            return step.jobs.with(inPlaceOf(before, fresh));
        }
        final StoredJob follower = fresh.withId(NewJob.OWN + step.place)
                .in(Phase.FOLLOWING, fresh.rank(), new Detail.Later(fresh.phase()));
        return followerOf(step, before)
                .map(step.jobs::without)
                .orElse(step.jobs)
                .with(follower)
                .with(before.with(before.trail().withFollower(follower.id())));
    }

    /** Frequent replacements must neither send a job to the back of the line, nor end its wait after a loss. */
    private static StoredJob inPlaceOf(final StoredJob before, final StoredJob fresh) {
        final StoredJob job = fresh.with(fresh.trail().withLosses(before.trail().losses()));
        if (fresh.phase() != Phase.READY) {
            return job;
        }
        return switch (before.phase()) {
            case READY, HELD_BACK -> job.in(Phase.READY, before.rank()).dueAt(before.dueMs());
            case ORPHANED -> job.in(Phase.ORPHANED, before.rank(), before.detail());
            default -> job;
        };
    }

    /** An operator may have cancelled the follower. */
    static Optional<StoredJob> followerOf(final Step step, final StoredJob job) {
        return Optional.ofNullable(job.trail().follower())
                .map(step::job)
                .filter(follower -> follower.phase() == Phase.FOLLOWING);
    }

    /** The claim of this job has ended, so its follower replaces what is left of it. */
    static void promoteFollower(final Step step, final StoredJob claimed) {
        followerOf(step, claimed).ifPresent(follower -> {
            final StoredJob left = step.job(claimed.id());
            final StoredJob fresh =
                    follower.withId(claimed.id()).in(((Detail.Later) follower.detail()).phase(), follower.rank());
            step.drop(follower.id());
            step.keep(left == null ? fresh : inPlaceOf(left, fresh));
        });
    }

    static boolean cancel(final Step step, final StoredJob job) {
        if (job == null) {
            return false;
        }
        if (job.phase() == Phase.CLAIMED) {
            Claims.release(step, job, true);
        }
        followerOf(step, job).ifPresent(follower -> step.drop(follower.id()));
        step.drop(job.id());
        return true;
    }

    static boolean retry(final Step step, final StoredJob job) {
        if (job == null || !job.phase().isDead()) {
            return false;
        }
        final Trail trail = Trail.beginningWith(job.trail().context())
                .withLosses(job.trail().losses());
        step.makeReady(job.withAttempts(0, "").with(trail));
        return true;
    }
}
