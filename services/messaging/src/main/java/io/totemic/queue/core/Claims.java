/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import io.totemic.protocol.Invariants;
import io.totemic.protocol.RareBranch;
import io.totemic.queue.DeadJob;
import io.totemic.queue.data.Ending;
import io.totemic.queue.data.JobClaim;
import io.totemic.queue.data.JobEnd;
import io.totemic.queue.data.NewJob;
import io.totemic.queue.data.RetryPolicy;
import java.util.List;

/** The rules by which a claim ends, and what becomes of its job and its consumer then. */
final class Claims {

    /**
     * An attempt that has counted without a success.
     *
     * @param waitTicks until the next attempt
     */
    private record Failure(DeadJob.Cause cause, String error, long waitTicks) {}

    private Claims() {}

    /** Null if the claim is over. */
    static StoredJob claimed(final Step step, final JobClaim claim) {
        final StoredJob job = step.job(claim.id());
        return job != null && job.phase() == Phase.CLAIMED && job.claim().equals(claim) ? job : null;
    }

    static boolean extend(final Step step, final StoredJob job, final int ticks) {
        if (job != null) {
            step.keep(job.claimedBy(job.holder(), Math.max(job.rank(), step.tickAfter(ticks))));
        }
        return job != null;
    }

    static boolean settle(final Step step, final QueueCommand.Settlement settlement) {
        final JobEnd how =
                step.isSecondEdition() ? settlement.how() : settlement.how().basic();
        final StoredJob job = claimed(step, settlement.claim());
        if (job == null) {
            RareBranch.JOB_SETTLED_TOO_LATE.reach();
            return how.ending() == Ending.DONE && completeLate(step, settlement.claim());
        }
        final StoredConsumer consumer = release(step, job, false);
        switch (how.ending()) {
            case DONE -> {
                onDone(step, consumer);
                step.count(Tally.DONE);
                complete(step, job);
            }
            case FAILED -> onFailed(step, job, consumer, how);
            case REJECTED -> {
                step.count(Tally.FAILED);
                bury(step, withError(step, job, how.error()), consumer.policy(), DeadJob.Cause.REJECTED);
            }
            case RETURNED -> giveBack(step, job);
        }
        Puts.promoteFollower(step, job);
        return true;
    }

    /** If all consumers have failed for one cause, the first success lets them all go on at full speed. */
    private static void onDone(final Step step, final StoredConsumer consumer) {
        final boolean endsOutage = step.isInOutage() && step.consumers.sound() == 0;
        for (final StoredConsumer each : endsOutage ? step.consumers.byId().values() : List.of(consumer)) {
            if (each.conduct().failures() > 0) {
                step.keep(each.with(each.conduct().afterSuccess()));
            }
        }
        step.onSuccess();
    }

    /** The handler has done the job after its claim was taken away. That counts if nobody has claimed it since. */
    private static boolean completeLate(final Step step, final JobClaim claim) {
        for (final String id : List.of(claim.id(), NewJob.FAILED + claim.id())) {
            final StoredJob job = step.job(id);
            if (job != null
                    && job.holder() == null
                    && claim.token().equals(job.trail().lastToken())) {
                RareBranch.LATE_SUCCESS_COUNTS.reach();
                step.count(Tally.DONE);
                complete(step, job);
                return true;
            }
        }
        return false;
    }

    private static void onFailed(
            final Step step, final StoredJob job, final StoredConsumer consumer, final JobEnd how) {
        final long backoff = consumer.policy().backoffAfter(job.attempts());
        if (step.isSecondEdition() && how.equals(JobEnd.ABANDONED)) {
            step.notice(Notices.Kind.LOST, job.id(), how.error());
            onLost(step, job, consumer, how.error());
        } else if (how.isUnreadable()) {
            final StoredJob unread =
                    job.with(job.trail().failedAt(consumer.conduct().since()).with(Trail.Need.READER));
            if (Dispatch.hasUntriedConsumer(step, unread)) {
                giveBack(step, withError(step, unread, how.error()));
            } else {
                fail(step, unread, consumer, new Failure(DeadJob.Cause.UNREADABLE, how.error(), backoff));
            }
        } else if (how.retryAfterS() != null) {
            // The handler was well enough to say that.
            fail(step, job, consumer, new Failure(DeadJob.Cause.FAILED, how.error(), how.retryAfterS()));
        } else {
            final boolean isExcused = step.isInOutage() && retries(consumer);
            final StoredJob blamed = blame(step, job, consumer);
            fail(
                    step,
                    isExcused ? blamed.withAttempts(job.attempts() - 1, job.error()) : blamed,
                    consumer,
                    new Failure(DeadJob.Cause.FAILED, how.error(), backoff));
        }
    }

    static void runOut(final Step step, final StoredJob job) {
        final StoredConsumer consumer = release(step, job, true);
        step.notice(Notices.Kind.RAN_OUT, job.id(), "attempt " + job.attempts());
        final Failure failure = new Failure(DeadJob.Cause.TIMED_OUT, "it was not acknowledged in time", 0);
        fail(step, takenAway(step, blame(step, job, consumer)), consumer, failure);
        Puts.promoteFollower(step, job);
    }

    /** Ends all claims of a consumer that has been removed. */
    static void takeBack(final Step step, final StoredConsumer consumer, final boolean isPlanned, final String error) {
        for (final String id : consumer.claims().keySet()) {
            final StoredJob job = step.job(id);
            if (isPlanned) {
                giveBack(step, job);
            } else {
                RareBranch.JOB_OF_A_LOST_CONSUMER.reach();
                step.notice(Notices.Kind.LOST, id, error);
                onLost(step, job, consumer, error);
            }
            Puts.promoteFollower(step, job);
        }
    }

    private static void onLost(
            final Step step, final StoredJob job, final StoredConsumer consumer, final String error) {
        if (!step.isSecondEdition()) {
            fail(step, job, consumer, new Failure(DeadJob.Cause.LOST, error, 0));
            return;
        }
        final RetryPolicy policy = consumer.policy();
        final long pause =
                consumer.terms().isOfClient() ? policy.backoffAfter(job.attempts()) : policy.ticksAfterLoss();
        final StoredJob lost = job.with(job.trail().withLosses(job.trail().losses() + 1));
        fail(step, takenAway(step, lost), consumer, new Failure(DeadJob.Cause.LOST, error, pause));
    }

    private static StoredJob takenAway(final Step step, final StoredJob job) {
        return step.isSecondEdition()
                ? job.with(job.trail().withLastToken(job.holder().token()))
                : job;
    }

    /**
     * Nobody knows whether the job or the consumer is at fault, so each remembers the failure. In the third edition, a
     * job that has failed before counts against a consumer only during an outage.
     */
    private static StoredJob blame(final Step step, final StoredJob job, final StoredConsumer consumer) {
        if (!step.isSecondEdition()) {
            return job;
        }
        final boolean isNew = job.trail().failedAt().isEmpty();
        if (isNew || step.isInOutage() || !step.isThirdEdition()) {
            step.keep(consumer.with(consumer.conduct().afterFailure(step.tick())));
        }
        if (isNew && job.repetition() == null && retries(consumer)) {
            step.onNewFailure();
        }
        return job.with(job.trail().failedAt(consumer.conduct().since()));
    }

    /** A consumer that allows one attempt wants no job to run again, not even after an outage. */
    private static boolean retries(final StoredConsumer consumer) {
        return consumer.policy().allows(2);
    }

    /** Takes a job from its consumer, and returns that consumer as it is then. */
    static StoredConsumer release(final Step step, final StoredJob job, final boolean mayStillRun) {
        final StoredConsumer holder = step.consumers.byId().get(job.holder().consumer());
        Invariants.check(
                holder != null && holder.has(job.claim()), "job %s is claimed, but not by its consumer", job.id());
        final StoredConsumer freed = holder.without(job.id(), mayStillRun);
        final StoredConsumer consumer = mayStillRun && step.isSecondEdition()
                ? freed.with(freed.conduct().with(freed.conduct().overdue().plus(job.id())))
                : freed;
        step.keep(consumer);
        return consumer;
    }

    private static void complete(final Step step, final StoredJob job) {
        if (job.repetition() == null) {
            step.drop(job.id());
        } else {
            step.keep(job.withAttempts(0, "").with(Trail.NONE).in(Phase.UNPLANNED, step.nextSequence()));
        }
    }

    private static void giveBack(final Step step, final StoredJob job) {
        step.keep(job.withAttempts(job.attempts() - 1, job.error())
                .in(Phase.READY, job.holder().readyRank()));
    }

    private static void fail(
            final Step step, final StoredJob job, final StoredConsumer consumer, final Failure failure) {
        final RetryPolicy policy = consumer.policy();
        final StoredJob failed = withNeed(step, withError(step, job, failure.error), policy, failure.cause);
        step.count(Tally.FAILED);
        final boolean isLate =
                job.trail().lastTick() != 0 && step.tick() >= job.trail().lastTick();
        if ((!policy.allows(job.attempts() + 1) || isLate)
                && Puts.followerOf(step, job).isEmpty()) {
            bury(step, failed, policy, failure.cause);
        } else if (failure.waitTicks == 0) {
            step.keep(failed.in(Phase.READY, job.holder().readyRank()));
        } else if (failure.cause == DeadJob.Cause.LOST && !consumer.terms().isOfClient()) {
            final Detail awaited = new Detail.Awaited(consumer.id().replica().node());
            step.keep(failed.in(Phase.ORPHANED, step.tickAfter(failure.waitTicks), awaited));
        } else {
            step.keep(failed.in(Phase.DELAYED, step.tickAfter(failure.waitTicks)));
        }
    }

    private static StoredJob withNeed(
            final Step step, final StoredJob job, final RetryPolicy policy, final DeadJob.Cause cause) {
        if (!step.isSecondEdition() || cause == DeadJob.Cause.UNREADABLE) {
            return job;
        }
        return job.with(job.trail().with(policy.allows(job.attempts() + 2) ? Trail.Need.ANY : Trail.Need.BEST));
    }

    /** A full queue keeps no error, because a failure cannot be refused. */
    private static StoredJob withError(final Step step, final StoredJob job, final String error) {
        final long growth = StoredJob.bytesOf(error) - StoredJob.bytesOf(job.error());
        return job.withAttempts(job.attempts(), step.jobs.bytes() + growth <= step.limitBytes ? error : "");
    }

    /** A schedule goes on. Only its last dead occurrence is kept, or a broken handler would fill the queue. */
    private static void bury(
            final Step step, final StoredJob job, final RetryPolicy policy, final DeadJob.Cause cause) {
        if (Puts.followerOf(step, job).isPresent()) {
            step.drop(job.id());
            return;
        }
        step.count(Tally.DIED);
        step.notice(Notices.Kind.DIED, job.id(), "attempt " + job.attempts() + ": " + job.error());
        final StoredJob plain = job.redefined(job.value(), null);
        final StoredJob dead = step.isSecondEdition()
                ? plain.in(Phase.UNDATED, step.nextSequence(), new Detail.Death(cause, 0, policy.keepDead()))
                : plain.in(Phase.DEAD, 0);
        if (job.repetition() == null) {
            step.keep(dead);
            return;
        }
        complete(step, job);
        final StoredJob copy = dead.withId(NewJob.FAILED + job.id());
        final StoredJob earlier = step.job(copy.id());
        if ((earlier == null || earlier.phase().isDead())
                && step.jobs.with(copy).bytes() <= step.limitBytes) {
            step.keep(copy);
        }
    }
}
