/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.queue.DeadJob;
import io.totemic.queue.Failures;
import io.totemic.queue.RetryAfterException;
import io.totemic.queue.core.Detail;
import io.totemic.queue.core.QueueState;
import io.totemic.queue.core.StoredJob;
import io.totemic.queue.data.NewJob;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;

/**
 * A handler may throw. But a job must not die of that, unless a fault has had a part in it. By default a job is tried
 * for a whole day, so one that is still failing when the test ends counts too.
 */
final class DeadJobs {

    /** So many failures in a row take about 20 s. */
    private static final int HOPELESS_FROM = 5;

    /** In a queue in which no handler has ever returned. */
    private static final int HOPELESS_WITHOUT_SUCCESS_FROM = 3;

    private static final int JOBS_KEPT = 10_000;
    private static final int FAILURES_OF_JOB_KEPT = 200;

    private record Job(String queue, String id) {}

    private record Failure(String who, Throwable cause, boolean isExplained) {}

    private final Findings findings;
    private final RunLog log;

    /** Those since the job's last success, the latest first. The job that has failed last is the last. */
    private final SequencedMap<Job, List<Failure>> failures = new LinkedHashMap<>();

    private final Map<String, QueueState> states = new LinkedHashMap<>();
    private final Set<String> haveSucceeded = new HashSet<>();

    DeadJobs(final Findings findings, final RunLog log) {
        this.findings = findings;
        this.log = log;
    }

    /** {@code cause} is null if the handler has returned. */
    void onAttemptOver(final Context context, final String queue, final String id, final Throwable cause) {
        final Job job = new Job(queue, id);
        if (cause == null) {
            haveSucceeded.add(queue);
            failures.remove(job);
            return;
        }
        final List<Failure> ofJob = failures.getOrDefault(job, new ArrayList<>());
        ofJob.addFirst(new Failure(context.name(), cause, findings.excuses.explain(context, cause)));
        failures.putLast(job, ofJob);
        if (ofJob.size() > FAILURES_OF_JOB_KEPT) {
            ofJob.removeLast();
        }
        if (failures.size() > JOBS_KEPT) {
            failures.pollFirstEntry();
        }
    }

    void onState(final String queue, final QueueState state) {
        states.put(queue, state);
    }

    void onDead(final String queue, final StoredJob dead) {
        // The dead run of a repeated job is kept under another id.
        final Job job = new Job(
                queue, dead.id().startsWith(NewJob.FAILED) ? dead.id().substring(NewJob.FAILED.length()) : dead.id());
        final DeadJob.Cause how = dead.detail() instanceof Detail.Death death ? death.cause() : DeadJob.Cause.UNKNOWN;
        final int decisive = how == DeadJob.Cause.REJECTED ? 1 : Math.clamp(dead.attempts(), 1, FAILURES_OF_JOB_KEPT);
        final List<Failure> last = lastOf(job, decisive);
        failures.remove(job);
        final boolean hasThrown = !last.isEmpty() && how != DeadJob.Cause.LOST && how != DeadJob.Cause.TIMED_OUT;
        if (log.hasFault() && (!hasThrown || last.size() < decisive)) {
            return;
        }
        final String what = "a job is dead: " + nameOf(job, dead.attempts());
        if (hasThrown) {
            reportUnlessExplained(what, last);
        } else {
            findings.add(what + ": " + dead.error(), null);
        }
    }

    /** Called when the test method has returned. */
    void finish() {
        for (final Job job : failures.sequencedKeySet().reversed()) {
            final QueueState state = states.get(job.queue);
            if (findings.hasAny() || state == null || !state.jobs().byId().containsKey(job.id)) {
                continue;
            }
            // When many jobs have failed in a row, a queue hands out only one now and then.
            final int decisive = state.isInOutage()
                    ? 1
                    : haveSucceeded.contains(job.queue) ? HOPELESS_FROM : HOPELESS_WITHOUT_SUCCESS_FROM;
            final List<Failure> last = lastOf(job, decisive);
            // With that exception a handler says that it is waiting for something.
            if (last.size() == decisive
                    && Failures.find(last.getFirst().cause, RetryAfterException.class)
                            .isEmpty()) {
                reportUnlessExplained(
                        "a job keeps failing, and would die: "
                                + nameOf(job, failures.get(job).size()),
                        last);
            }
        }
    }

    private List<Failure> lastOf(final Job job, final int count) {
        return failures.getOrDefault(job, List.of()).stream().limit(count).toList();
    }

    private static String nameOf(final Job job, final int attempts) {
        return "job " + Words.id(job.id) + " of queue " + job.queue + ", after " + attempts
                + (attempts == 1 ? " attempt" : " attempts");
    }

    private void reportUnlessExplained(final String what, final List<Failure> decisive) {
        final Failure last = decisive.getFirst();
        if (decisive.stream().noneMatch(Failure::isExplained) && !findings.isTolerated(last.cause)) {
            findings.add(
                    what + ". The last attempt failed on " + last.who + " with " + Failures.describe(last.cause)
                            + Findings.howToTolerate(last.cause),
                    last.cause);
        }
    }
}
