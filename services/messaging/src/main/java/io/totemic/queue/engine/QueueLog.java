/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.log.NodeLoggers;
import io.totemic.protocol.Shown;
import io.totemic.queue.core.Notices;
import io.totemic.queue.core.Phase;
import io.totemic.queue.core.QueueState;
import io.totemic.queue.core.StoredJob;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/** Logs what happens in a queue without a caller or a handler hearing of it. Part of the actor. */
final class QueueLog {

    /** A queue is looked at so often, unless it is empty. */
    static final Duration PERIOD = Duration.ofSeconds(30);

    private static final Logger QUEUE = NodeLoggers.get("totemic.QUEUE");
    private static final int LINES_IN_PERIOD = 16;
    private static final int LOGGED_AT_LOOK = 2;

    private final String queue;
    private final LongRuns longRuns;
    private long seen = -1;
    private int lines;
    private long leftOut;
    private int unattendedLooks;
    private boolean hasJobs;
    private boolean isInOutage;
    private Set<String> late = Set.of();
    private Set<String> suspended = Set.of();

    QueueLog(final String queue, final LongRuns longRuns) {
        this.longRuns = longRuns;
        this.queue = Shown.text(queue);
    }

    /** What the first state has is from the replay of the log, and was logged before the restart. */
    void onState(final QueueState state) {
        hasJobs = !state.jobs().byId().isEmpty();
        final Notices notices = state.notices();
        final long fresh = seen < 0 ? 0 : Math.max(0, notices.count() - seen);
        seen = notices.count();
        final int shown = (int) Math.min(fresh, Math.min(notices.latest().size(), LINES_IN_PERIOD - lines));
        lines += shown;
        leftOut += fresh - shown;
        notices.latest()
                .subList(notices.latest().size() - shown, notices.latest().size())
                .forEach(this::log);
        if (isInOutage != state.isInOutage() && lines < LINES_IN_PERIOD) {
            isInOutage = state.isInOutage();
            lines++;
            logOutage();
        }
    }

    private void logOutage() {
        if (isInOutage) {
            QUEUE.warn(
                    "Queue {}: many jobs have failed, and none has succeeded since. Until one does, a"
                            + " consumer that fails gets only one job now and then, and attempts do not count."
                            + " Look at what the handlers need",
                    queue);
        } else {
            QUEUE.info("Queue {}: jobs succeed again", queue);
        }
    }

    private void log(final Notices.Notice notice) {
        final String job = Shown.text(notice.job());
        final String detail = Shown.text(notice.detail());
        switch (notice.kind()) {
            case DIED ->
                QUEUE.warn(
                        "Queue {}: job {} is dead after {}. List such jobs with totemic data jobs {} --dead",
                        queue,
                        job,
                        detail,
                        Shown.word(queue));
            case RAN_OUT ->
                QUEUE.warn(
                        "Queue {}: the claim of job {} has run out in {}, and its handler may still run. If it needs"
                                + " more time, raise or remove the time limit of its consumer",
                        queue,
                        job,
                        detail);
            case LOST -> QUEUE.warn("Queue {}: job {} has lost an attempt, because {}", queue, job, detail);
            case RESCHEDULED -> QUEUE.info("Queue {}: the schedule of job {} changes {}", queue, job, detail);
            case UNDECLARED ->
                QUEUE.info("Queue {}: job {} ({}) is removed, because no instance declares it", queue, job, detail);
            case NO_ROOM ->
                QUEUE.warn(
                        "Queue {}: job {} cannot get the schedule \"{}\", because the queue is full. Make room, and"
                                + " restart an instance",
                        queue,
                        job,
                        detail);
        }
    }

    /** Whether the next {@link #look} may have something to log or to forget. */
    boolean needsLook() {
        return hasJobs || lines > 0 || leftOut > 0 || unattendedLooks > 0;
    }

    /** Called once in each period. {@code serving} is empty while the replica does not serve. */
    void look(final Optional<Surveys> serving) {
        if (leftOut > 0) {
            QUEUE.warn("Queue {}: {} further jobs have died, lost a claim or changed their schedule", queue, leftOut);
        }
        leftOut = 0;
        lines = 0;
        serving.ifPresent(survey -> {
            lookAtConsumers(survey.unattended());
            lookAtSchedules(survey);
            lookAtSuspensions(survey);
            longRuns.look(survey.state()).stream().limit(LINES_IN_PERIOD).forEach(this::logLongRun);
        });
    }

    /** A job that a release has dropped looks the same as one whose worker is missing, so this is said only once. */
    private void lookAtSuspensions(final Surveys survey) {
        final Set<String> before = suspended;
        final List<String> now = survey.suspended()
                .filter(job -> job.phase() == Phase.HELD_BACK)
                .limit(LINES_IN_PERIOD)
                .map(StoredJob::id)
                .toList();
        suspended = Set.copyOf(now);
        now.stream()
                .filter(id -> !before.contains(id))
                .forEach(id -> QUEUE.warn(
                        "Queue {}: repeated job {} is due, but no running instance declares it. The run is made if one"
                                + " starts within a week, and otherwise the job is removed",
                        queue,
                        Shown.text(id)));
    }

    private void logLongRun(final StoredJob job) {
        QUEUE.warn(
                "Queue {}: job {} has been running for {} minutes. If its handler hangs, restart the process that"
                        + " totemic data jobs {} names",
                queue,
                Shown.text(job.id()),
                LongRuns.LONG.toMinutes(),
                Shown.word(queue));
    }

    private void lookAtConsumers(final int unattended) {
        if (unattended == 0 && unattendedLooks >= LOGGED_AT_LOOK) {
            QUEUE.info("Queue {}: no jobs wait for a consumer any more", queue);
        }
        unattendedLooks = unattended == 0 ? 0 : unattendedLooks + 1;
        if (unattendedLooks == LOGGED_AT_LOOK) {
            QUEUE.warn("Queue {}: {} jobs are ready, but it has no consumer. Start one", queue, unattended);
        }
    }

    private void lookAtSchedules(final Surveys survey) {
        final List<StoredJob> now = survey.late().limit(LINES_IN_PERIOD).toList();
        for (final StoredJob job : now) {
            if (!late.contains(job.id())) {
                QUEUE.warn(
                        "Queue {}: repeated job {} is late. {}",
                        queue,
                        Shown.text(job.id()),
                        survey.nextRunOf(job)
                                .map(ms -> "It was due at " + Instant.ofEpochMilli(ms)
                                        + ": look for a consumer with a free slot, and at the clocks of the nodes")
                                .orElse("This node cannot follow \""
                                        + Shown.text(job.repetition().schedule())
                                        + "\": repeat the job with another schedule"));
            }
        }
        late = now.stream().map(StoredJob::id).collect(Collectors.toSet());
    }
}
