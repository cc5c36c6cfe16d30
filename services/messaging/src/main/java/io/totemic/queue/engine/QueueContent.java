/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.messaging.ShownValues;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.queue.JobCounts;
import io.totemic.queue.core.JobTable;
import io.totemic.queue.core.Phase;
import io.totemic.queue.core.QueueState;
import io.totemic.queue.core.StoredJob;
import io.totemic.spi.Content;
import io.totemic.spi.GuestView;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/** A queue as the lists, the page and the metrics show it. {@code values} decodes its jobs. */
record QueueContent(
        QueueState state,
        ShownValues values,
        LongRuns longRuns,
        Function<GroupMember, Optional<GuestView>> guests,
        long nowMs) {

    record JobView(
            String id,
            String state,
            String value,
            int valueBytes,
            int attempts,
            long dueMs,
            String error,
            String schedule,
            Long holder,
            boolean isCurrent,
            String client,
            String cause,
            Long diedMs) {}

    Content toContent() {
        final JobTable jobs = state.jobs();
        final Map<String, Function<String, Stream<Content.Row>>> lists = Map.of(
                QueueType.JOBS,
                        from -> jobs.byId().tailMap(from).values().stream().map(this::rowOf),
                QueueType.DEAD_JOBS, from -> jobs.deadFrom(from).map(this::rowOf));
        return new Content.Lists(jobs.byId().size(), jobs.bytes(), counts(), lists);
    }

    private Map<String, Long> counts() {
        final Surveys survey = new Surveys(state, nowMs);
        final JobCounts counts = survey.counts();
        final Map<String, Long> named = new LinkedHashMap<>();
        named.put("waiting", (long) counts.waiting());
        named.put("ready", (long) counts.ready());
        named.put("claimed", (long) counts.claimed());
        named.put("dead", (long) counts.dead());
        named.put("consumers", state.consumers().ofApplications().count());
        named.put("failing", (long) state.consumers().failing().size());
        named.put("unattended", (long) survey.unattended());
        named.put("late", survey.late().count());
        final long runningLong = state.jobs().in(Phase.CLAIMED).stream()
                .filter(job -> longRuns.ageOf(job).isPresent())
                .count();
        named.put("runningLong", runningLong);
        named.put("suspended", survey.suspended().count());
        // Few queues have such jobs, and tables show each figure that is there.
        named.remove("runningLong", 0L);
        named.remove("suspended", 0L);
        named.put("oldestSeconds", TimeUnit.MILLISECONDS.toSeconds(survey.oldestReadyMs()));
        survey.nextRunMs().ifPresent(ms -> named.put("nextRunSeconds", TimeUnit.MILLISECONDS.toSeconds(ms)));
        if (state.isSecondEdition()) {
            named.put("put", state.tally().put());
            named.put("done", state.tally().done());
            named.put("failed", state.tally().failed());
            named.put("died", state.tally().died());
        }
        return named;
    }

    private Content.Row rowOf(final StoredJob job) {
        return new Content.Row(job.id(), display -> viewOf(job, display));
    }

    private JobView viewOf(final StoredJob job, final Content.Display display) {
        final Surveys survey = new Surveys(state, nowMs);
        final Optional<GroupMember> holder =
                Optional.ofNullable(job.holder()).map(has -> has.consumer().replica());
        final Optional<GuestView> client = holder.flatMap(guests);
        final Optional<Long> dueMs = job.repetition() == null ? Optional.of(job.dueMs()) : survey.nextRunOf(job);
        return new JobView(
                job.id(),
                survey.isSuspended(job) ? "suspended" : stateOf(job.phase()),
                display.text().apply(() -> values.decode(job.value().content().clone())),
                job.value().length(),
                job.attempts(),
                dueMs.orElse(job.dueMs()),
                dueMs.isEmpty() ? "this node cannot follow the schedule" : noteOn(job),
                job.repetition() == null ? null : job.repetition().schedule(),
                client.map(GuestView::host)
                        .or(() -> holder.map(GroupMember::node))
                        .map(NodeId::unsigned)
                        .orElse(null),
                display.isCurrent(),
                client.map(GuestView::name).orElse(null),
                Objects.toString(Surveys.causeOf(job), null),
                survey.diedMsOf(job));
    }

    private String noteOn(final StoredJob job) {
        return longRuns.ageOf(job)
                .map(age -> "it has been running for " + age.toMinutes() + " minutes")
                .orElse(job.error());
    }

    private static String stateOf(final Phase phase) {
        return switch (phase) {
            case DELAYED, TIMED, STARTING, UNPLANNED, ORPHANED, FOLLOWING -> "waiting";
            case READY, HELD_BACK, PARKED -> "ready";
            case CLAIMED -> "claimed";
            case DEAD, UNDATED, EXPIRING -> "dead";
        };
    }
}
