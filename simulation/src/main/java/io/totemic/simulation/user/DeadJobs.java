/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.queue.DeadJob;
import io.totemic.queue.Failures;
import io.totemic.queue.core.Detail;
import io.totemic.queue.core.StoredJob;
import io.totemic.queue.data.NewJob;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A handler may throw. But a job must not die of that, unless a fault has had a part in it. */
final class DeadJobs {

    private static final int FAILURES_KEPT = 10_000;

    private record Failure(String who, String queue, String job, Throwable cause, boolean isExplained) {}

    private final Findings findings;
    private final RunLog log;
    private final ArrayDeque<Failure> failures = new ArrayDeque<>();

    /** In such a queue attempts do not count, so its jobs never die. */
    private final Set<String> inOutage = new LinkedHashSet<>();

    DeadJobs(final Findings findings, final RunLog log) {
        this.findings = findings;
        this.log = log;
    }

    void onFailed(final Context context, final String queue, final String job, final Throwable cause) {
        if (failures.size() == FAILURES_KEPT) {
            failures.removeLast();
        }
        failures.addFirst(new Failure(context.name(), queue, job, cause, findings.excuses.explain(context, cause)));
    }

    /** The latest first. A handler may know its queue by a name that lacks the prefix of its application. */
    private Stream<Failure> failuresIn(final String queue) {
        return failures.stream().filter(failure -> queue.endsWith(failure.queue));
    }

    void onDead(final String queue, final StoredJob job) {
        // The dead run of a repeated job is kept under another id.
        final String id = job.id().startsWith(NewJob.FAILED) ? job.id().substring(NewJob.FAILED.length()) : job.id();
        final DeadJob.Cause how = job.detail() instanceof Detail.Death death ? death.cause() : DeadJob.Cause.UNKNOWN;
        final int decisive = how == DeadJob.Cause.REJECTED ? 1 : Math.max(1, job.attempts());
        final List<Failure> last = failuresIn(queue)
                .filter(failure -> failure.job.equals(id))
                .limit(decisive)
                .toList();
        final boolean hasThrown = !last.isEmpty() && how != DeadJob.Cause.LOST && how != DeadJob.Cause.TIMED_OUT;
        final String what = "job " + Words.id(id) + " of queue " + queue + ", after " + job.attempts()
                + (job.attempts() == 1 ? " attempt" : " attempts");
        if (log.hasFault() && (!hasThrown || last.size() < decisive)) {
            return;
        }
        if (!hasThrown) {
            findings.add("a job is dead: " + what + ": " + job.error(), null);
        } else if (last.stream().noneMatch(Failure::isExplained)) {
            report("a job is dead: " + what, last.getFirst());
        }
    }

    void onOutage(final String queue, final boolean isOn) {
        final var _ = isOn ? inOutage.add(queue) : inOutage.remove(queue);
    }

    /** Called when the test method has returned. */
    void finish() {
        for (final String queue : inOutage) {
            failuresIn(queue)
                    .findFirst()
                    .filter(last -> !last.isExplained)
                    .ifPresent(last -> report(
                            "no job succeeds any more: queue " + queue + " has slowed down, since so many have failed",
                            last));
        }
    }

    private void report(final String what, final Failure last) {
        if (!findings.isTolerated(last.cause)) {
            findings.add(
                    what + ". The last attempt failed on " + last.who + " with " + Failures.describe(last.cause)
                            + Findings.howToTolerate(last.cause),
                    last.cause);
        }
    }
}
