/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import io.totemic.protocol.Invariants;
import io.totemic.protocol.RareBranch;
import io.totemic.queue.data.RetryPolicy;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rules by which ready jobs go to free slots. A job that has had no trouble goes to the least busy consumer, and
 * the first edition knows no other jobs.
 */
final class Dispatch {

    /** A step gives up on the jobs that were held back when so many still find no consumer. A tick looks further. */
    private static final int RECONSIDERED = 16;

    private static final int RECONSIDERED_AT_TICK = 256;

    /** The consumer for which a last attempt waits may hang. After so many ticks, any that is not failing will do. */
    static final int PATIENCE = 300;

    /** A claim under a time for retries ends within so many ticks, 17 years, because only then do ticks count. */
    private static final int TIMED_CLAIM_MAX = RetryPolicy.UNLIMITED / 4;

    private Dispatch() {}

    static void run(final Step step, final boolean isTick) {
        reconsider(step, isTick ? RECONSIDERED_AT_TICK : RECONSIDERED);
        if (isTick && step.jobs.in(Phase.HELD_BACK).size() > RECONSIDERED) {
            // Otherwise jobs that no consumer can take would hide those behind them.
            step.jobs.in(Phase.HELD_BACK).stream()
                    .limit(RECONSIDERED)
                    .forEach(job -> step.keep(job.in(Phase.HELD_BACK, step.nextSequence(), job.detail())));
        }
        while (!step.jobs.in(Phase.READY).isEmpty()) {
            final StoredConsumer leastBusy = leastBusy(step);
            if (leastBusy == null) {
                return;
            }
            final StoredJob ready = step.isThirdEdition() && mustRest(step, leastBusy)
                    ? trialJob(step)
                    : step.jobs.in(Phase.READY).first();
            if (ready.trail().failedAt().isEmpty()
                    && ready.trail().need() == Trail.Need.ANY
                    && mayHave(step, leastBusy, ready)) {
                claim(step, ready, leastBusy);
            } else {
                consumerFor(step, ready)
                        .ifPresentOrElse(consumer -> claim(step, ready, consumer), () -> holdBack(step, ready));
            }
        }
    }

    /** A run of bad jobs may be to blame for the rests. The newest untried job is the least likely to be one. */
    private static StoredJob trialJob(final Step step) {
        return step.jobs.in(Phase.READY).descendingSet().stream()
                .limit(Step.MOVES_MAX)
                .filter(job -> job.trail().failedAt().isEmpty())
                .findFirst()
                .orElse(step.jobs.in(Phase.READY).first());
    }

    private static void reconsider(final Step step, final int failuresMax) {
        int failures = 0;
        for (final StoredJob job : step.jobs.in(Phase.HELD_BACK)) {
            if (failures == failuresMax || step.consumers.free().isEmpty()) {
                return;
            }
            final Optional<StoredConsumer> consumer = consumerFor(step, job);
            consumer.ifPresent(found -> claim(step, job, found));
            failures += consumer.isPresent() ? 0 : 1;
        }
    }

    /** Null if no consumer takes a job now. */
    private static StoredConsumer leastBusy(final Step step) {
        for (final StoredConsumer consumer : step.consumers.free()) {
            if (!isResting(step, consumer)) {
                return consumer;
            }
        }
        return null;
    }

    /**
     * A failing consumer gets one job after each rest. If all are failing, a few bad jobs may be to blame, so they rest
     * only during an outage. Before the third edition, a rest also lasts for as long as the consumer has any job.
     */
    private static boolean isResting(final Step step, final StoredConsumer consumer) {
        return mustRest(step, consumer)
                && (step.tick() < consumer.conduct().restsUntil()
                        || (!step.isThirdEdition() && !consumer.claims().isEmpty()));
    }

    private static boolean mustRest(final Step step, final StoredConsumer consumer) {
        return consumer.conduct().isFailing() && (step.consumers.sound() > 0 || step.isInOutage());
    }

    private static void holdBack(final Step step, final StoredJob job) {
        RareBranch.JOB_HELD_BACK.reach();
        step.keep(job.in(Phase.HELD_BACK, job.rank(), new Detail.Patience(step.tick() + PATIENCE)));
    }

    /**
     * Of equally good consumers, this prefers the one whose failure with the job is longest ago, then the least busy.
     */
    private static Optional<StoredConsumer> consumerFor(final Step step, final StoredJob job) {
        final Comparator<StoredConsumer> bestFirst = Comparator.<StoredConsumer>comparingInt(each -> doubtIn(each, job))
                .thenComparingInt(
                        each -> job.trail().failedAt().indexOf(each.conduct().since()))
                .thenComparing(StoredConsumer.LEAST_BUSY_FIRST);
        return step.consumers.free().stream()
                .filter(each -> !isResting(step, each) && mayHave(step, each, job))
                .min(bestFirst)
                .filter(best -> isGoodEnough(step, job, best) || !isAnyBetter(step, job, doubtIn(best, job)));
    }

    private static boolean isGoodEnough(final Step step, final StoredJob job, final StoredConsumer consumer) {
        return switch (job.trail().need()) {
            case ANY -> true;
            case BEST ->
                !consumer.conduct().isFailing()
                        && job.detail() instanceof Detail.Patience patience
                        && step.tick() >= patience.untilTick();
            case READER -> false;
        };
    }

    private static boolean isAnyBetter(final Step step, final StoredJob job, final int doubt) {
        return doubt > 0 && candidatesFor(step, job).anyMatch(other -> doubtIn(other, job) < doubt);
    }

    /** The consumers for which a job can wait. */
    private static Stream<StoredConsumer> candidatesFor(final Step step, final StoredJob job) {
        return step.consumers.byId().values().stream().filter(each -> each.isWorking() && canRun(each, job));
    }

    /** Whether a consumer might decode a job that others could not. */
    static boolean hasUntriedConsumer(final Step step, final StoredJob job) {
        return job.trail().failedAt().size() < Trail.CONSUMERS_MAX
                && candidatesFor(step, job).anyMatch(each -> !hasFailed(job, each));
    }

    /** How unlikely it is that the consumer does the job, from 0 to 3. */
    private static int doubtIn(final StoredConsumer consumer, final StoredJob job) {
        final int failed = hasFailed(job, consumer) ? 1 : 0;
        final int failing = consumer.conduct().isFailing() ? 1 : 0;
        // In a rolling deploy, the consumers of the new release are the latest ones.
        return switch (job.trail().need()) {
            case ANY -> 2 * failed + failing;
            case BEST -> 2 * failing + failed;
            case READER ->
                failed
                        + (job.trail().failedAt().stream()
                                        .allMatch(since ->
                                                since < consumer.conduct().since())
                                ? 0
                                : 1);
        };
    }

    private static boolean hasFailed(final StoredJob job, final StoredConsumer consumer) {
        return job.trail().failedAt().contains(consumer.conduct().since());
    }

    private static boolean mayHave(final Step step, final StoredConsumer consumer, final StoredJob job) {
        return canRun(consumer, job) && (!job.trail().isSuspect() || hasRoomForSuspect(step, consumer));
    }

    private static boolean canRun(final StoredConsumer consumer, final StoredJob job) {
        final boolean isOfOtherRelease = job.repetition() != null
                && job.repetition().isDeclared()
                && consumer.terms().repeats() != null
                && consumer.terms().declarationOf(job.id()).isEmpty();
        return !isOfOtherRelease && !consumer.conduct().overdue().contains(job.id());
    }

    /** A client runs one suspect at a time. All nodes together run one, and none while a lost node is awaited. */
    private static boolean hasRoomForSuspect(final Step step, final StoredConsumer consumer) {
        final Stream<StoredConsumer> withSuspects = step.jobs
                .runningSuspects()
                .map(job -> step.consumers.byId().get(job.holder().consumer()));
        return consumer.terms().isOfClient()
                ? withSuspects.noneMatch(
                        other -> other.id().replica().equals(consumer.id().replica()))
                : step.jobs.in(Phase.ORPHANED).isEmpty()
                        && withSuspects.allMatch(other -> other.terms().isOfClient());
    }

    private static void claim(final Step step, final StoredJob ready, final StoredConsumer consumer) {
        Invariants.check(
                consumer.hasRoom() && !consumer.claims().containsKey(ready.id()),
                "job %s cannot go to a consumer that is full, or has it already",
                ready.id());
        final Integer retryFor = consumer.policy().retryFor();
        final Trail trail = retryFor == null || ready.trail().lastTick() != 0
                ? ready.trail()
                : ready.trail().withLastTick(step.tickAfter(retryFor));
        final int ackWait = consumer.policy().ackWait();
        final StoredJob claimed = ready.withAttempts(ready.attempts() + 1, ready.error())
                .with(trail.withLastToken(null))
                .claimedBy(
                        new StoredJob.Holder(consumer.id(), step.place, ready.rank()),
                        step.tickAfter(trail.lastTick() == 0 ? ackWait : Math.min(ackWait, TIMED_CLAIM_MAX)));

        step.keep(claimed);
        // The next rest begins now, because this job may run for hours. Its success ends that rest.
        final Conduct conduct = step.isThirdEdition() && mustRest(step, consumer)
                ? consumer.conduct().afterFailure(step.tick())
                : consumer.conduct();
        step.keep(consumer.with(claimed.claim(), step.nextSequence()).with(conduct));
    }
}
