/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import io.totemic.queue.QueueSettings;
import io.totemic.queue.data.ConsumerTerms;
import io.totemic.queue.data.Declaration;
import java.util.Comparator;
import java.util.List;

/**
 * The rules by which repeated jobs follow what consumers declare. While no consumer declares anything, as when all
 * instances are stopped, the jobs stay as they are. {@link ScheduleGuard} keeps them while other instances run.
 */
final class Declarations {

    private Declarations() {}

    /** A consumer has come with these declarations. */
    static void onDeclared(final Step step, final List<Declaration> declared) {
        if (step.limitBytes == 0) {
            // No put has brought a limit yet.
            step.limitBytes = QueueSettings.LIMIT_BYTES;
        }
        for (final Declaration wanted : declared) {
            final StoredJob job = step.job(wanted.id());
            // An instance of the old release that restarts during a deploy must not put the old schedule back.
            if (job == null
                    || (job.repetition() != null
                            && !wanted.schedule().equals(job.repetition().superseded()))) {
                follow(step, job, wanted);
            }
        }
        review(step);
    }

    /** Removes the jobs that nobody declares, and gives up the schedules that nobody declares any more. */
    static void review(final Step step) {
        final List<ConsumerTerms> latestFirst = step.consumers.byId().values().stream()
                .filter(consumer -> consumer.terms().repeats() != null)
                .sorted(Comparator.comparingLong(consumer -> -consumer.conduct().since()))
                .map(StoredConsumer::terms)
                .distinct()
                .toList();
        if (latestFirst.isEmpty()) {
            return;
        }
        for (final StoredJob job : step.jobs
                .repeatedFrom("")
                .filter(each -> each.repetition().isDeclared())
                .toList()) {
            final List<Declaration> live = latestFirst.stream()
                    .flatMap(terms -> terms.declarationOf(job.id()).stream())
                    .toList();
            if (live.isEmpty()) {
                step.notice(Notices.Kind.UNDECLARED, job.id(), job.repetition().schedule());
                Puts.cancel(step, job);
            } else if (live.stream()
                    .noneMatch(each -> each.schedule().equals(job.repetition().schedule()))) {
                follow(step, job, live.get(0));
            }
        }
    }

    private static void follow(final Step step, final StoredJob before, final Declaration wanted) {
        final StoredJob job = before == null
                ? StoredJob.of(
                        wanted.id(),
                        wanted.value(),
                        Phase.STARTING,
                        step.nextSequence(),
                        new Repetition(wanted.schedule(), 0))
                : Schedules.redefined(step, before, wanted.value(), wanted.schedule());
        final JobTable next =
                step.jobs.with(job.redefined(job.value(), job.repetition().declared(supersededBy(wanted, before))));
        if (next.bytes() > Math.max(step.jobs.bytes(), step.limitBytes)) {
            step.notice(Notices.Kind.NO_ROOM, wanted.id(), wanted.schedule());
            return;
        }
        step.jobs = next;
        if (before != null) {
            Schedules.noticeChange(step, before, wanted.schedule());
        }
    }

    /** Going back supersedes nothing, so that the later release wins as soon as one of its instances returns. */
    private static String supersededBy(final Declaration wanted, final StoredJob before) {
        if (before == null) {
            return "";
        }
        final Repetition now = before.repetition();
        return wanted.schedule().equals(now.schedule()) || wanted.schedule().equals(now.superseded())
                ? now.superseded()
                : now.schedule();
    }
}
