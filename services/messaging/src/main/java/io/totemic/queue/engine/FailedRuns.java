/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.queue.core.QueueCommand;
import io.totemic.queue.core.QueueState;
import io.totemic.queue.core.StoredJob;
import io.totemic.queue.data.Ending;
import io.totemic.queue.data.JobEnd;
import io.totemic.queue.data.NewJob;
import io.totemic.queue.data.RetryPolicy;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a node adds when it reports that a run of a repeated job has failed: a pause that suits the schedule, and the
 * dead runs whose place this one may take. Source: {@code docs/decisions/0167-jobs-are-patient.md}.
 */
final class FailedRuns {

    private static final Pattern RUNS =
            Pattern.compile(" \\(stands for (\\d{1,9}) dead runs, due from (\\S{1,40}) to \\S+\\)$");

    /** The time for retries may end while the report is on its way. */
    private static final int TICKS_ON_THE_WAY = 30;

    private FailedRuns() {}

    static QueueCommand.Settlement amended(
            final QueueCommand.Settlement settlement, final RetryPolicy policy, final QueueState state) {
        final JobEnd how = settlement.how();
        if ((how.ending() != Ending.FAILED && how.ending() != Ending.REJECTED) || how.equals(JobEnd.ABANDONED)) {
            return settlement;
        }
        final StoredJob job = state.jobs().byId().get(settlement.claim().id());
        if (job == null || job.repetition() == null) {
            return settlement;
        }
        final StoredJob earlier = state.jobs().byId().get(NewJob.FAILED + job.id());
        final String error = earlier != null && earlier.phase().isDead() && mayBeLast(job, how, policy, state.tick())
                ? withRuns(how.error(), earlier, job)
                : how.error();
        final boolean isPauseOpen = how.ending() == Ending.FAILED && how.retryAfterS() == null && !how.isUnreadable();
        final Integer pauseS = isPauseOpen ? pauseAfter(job, policy) : how.retryAfterS();
        return new QueueCommand.Settlement(
                settlement.claim(), new JobEnd(how.ending(), error, pauseS, how.isUnreadable(), false));
    }

    private static boolean mayBeLast(final StoredJob job, final JobEnd how, final RetryPolicy policy, final long tick) {
        final long lastTick = job.trail().lastTick();
        return how.ending() == Ending.REJECTED
                || !policy.allows(job.attempts() + 1)
                || (lastTick != 0 && tick + TICKS_ON_THE_WAY >= lastTick);
    }

    private static String withRuns(final String error, final StoredJob earlier, final StoredJob job) {
        final Matcher before = RUNS.matcher(earlier.error());
        final boolean isOfSeveral = before.find();
        final String runs = " (stands for " + (isOfSeveral ? Long.parseLong(before.group(1)) + 1 : 2)
                + " dead runs, due from " + (isOfSeveral ? before.group(2) : Instant.ofEpochMilli(earlier.dueMs()))
                + " to " + Instant.ofEpochMilli(job.dueMs()) + ")";
        return NewJob.shortened(error, NewJob.TEXT_MAX - runs.length()) + runs;
    }

    /**
     * Null for the usual back-off. Under the default rules, a frequent job does not pause for much longer than its
     * period, and the attempts of a rare one last until its next run.
     */
    private static Integer pauseAfter(final StoredJob job, final RetryPolicy policy) {
        final long usualS = policy.backoffAfter(job.attempts());
        if (!policy.hasDefaultLimit()
                || policy.maxBackoff() != RetryPolicy.DEFAULT.maxBackoff()
                || usualS <= RetryPolicy.SHORT_BACKOFF) {
            return null;
        }
        final long coveredMs = job.repetition().coveredMs();
        final long periodS = Timekeeper.nextOf(job)
                .filter(ms -> ms != Occurrences.NEVER)
                .map(ms -> TimeUnit.MILLISECONDS.toSeconds(ms - Math.min(coveredMs, ms)))
                .orElse(usualS);
        // The pauses of the first attempts are short, so those of the others must fill the period.
        final long leastS = usualS == policy.maxBackoff() ? periodS / longestPausesOf(policy) + 1 : 0;
        final long pauseS = Math.max(leastS, Math.min(usualS, Math.max(periodS, RetryPolicy.SHORT_BACKOFF)));
        return pauseS == usualS ? null : Integer.valueOf((int) Math.min(pauseS, Integer.MAX_VALUE));
    }

    private static int longestPausesOf(final RetryPolicy policy) {
        int attempts = 1;
        while (policy.backoffAfter(attempts) < policy.maxBackoff()) {
            attempts++;
        }
        return policy.maxAttempts() - attempts;
    }
}
