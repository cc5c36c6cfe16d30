/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.PayloadCodec;
import io.totemic.TotemicNode;
import io.totemic.calls.SchedulerClock;
import io.totemic.protocol.Shown;
import io.totemic.queue.QueueEngine;
import io.totemic.queue.QueueSettings;
import io.totemic.queue.QueueStore;
import io.totemic.replicated.StateKind;
import io.totemic.spi.ClientRequests;
import io.totemic.spi.Content;
import io.totemic.spi.NodeServices;
import io.totemic.spi.OpenState;
import io.totemic.spi.OpenStates;
import io.totemic.spi.StateType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Work queues, as the rest of a node knows them. */
public final class QueueType implements StateType, QueueEngine {

    static final String JOBS = "jobs";
    static final String DEAD_JOBS = "dead-jobs";

    @Override
    public QueueStore open(
            final TotemicNode node, final String name, final Choices<?> choices, final boolean isShared) {
        final String group = QueueStore.KIND.checkedGroupOf(name);
        final OpenStates.Use<ProxyQueue> use = NodeServices.of(node)
                .openStates()
                .use(new OpenStates.Wish<>(
                        group,
                        true,
                        isShared,
                        ProxyQueue.class,
                        open -> open.fits(choices),
                        () -> new ProxyQueue(node, group, choices)));
        use.state().showWith(choices.codec());
        return new QueueHandle(use, NodeServices.of(node).localCalls());
    }

    @Override
    public StateKind kind() {
        return QueueStore.KIND;
    }

    @Override
    public OpenState keep(final TotemicNode node, final String name) {
        final String group = QueueStore.KIND.checkedGroupOf(name);
        final Choices<?> any = QueueSettings.of(PayloadCodec.BYTES).on(node);
        return NodeServices.of(node).openStates().open(group, true, () -> new ProxyQueue(node, group, any));
    }

    @Override
    public Content inspect(final String group, final Content ofReplica, final OpenStates open) {
        return ofReplica instanceof Content.Lists content
                ? content.with(open.find(group, ProxyQueue.class)
                        .map(ProxyQueue::countsOfLastMinute)
                        .orElse(Map.of()))
                : ofReplica;
    }

    @Override
    public List<String> lists() {
        return List.of(JOBS, DEAD_JOBS);
    }

    @Override
    public List<String> troubles() {
        return List.of("dead", "unattended", "late", "failing");
    }

    @Override
    public List<Warning> warnings(final String name, final Map<String, Long> counts) {
        final String queue = "queue " + Shown.text(name) + " has ";
        final String jobs = "totemic data jobs " + Shown.word(name);
        final List<Warning> warnings = new ArrayList<>();
        // A deploy may leave a queue without a consumer for a moment.
        if (counts.getOrDefault("unattended", 0L) > 0 && counts.get("oldestSeconds") >= QueueLog.PERIOD.toSeconds()) {
            warnings.add(new Warning(queue + count(counts.get("unattended"), "ready job") + " and no consumer", true));
        }
        if (counts.getOrDefault("late", 0L) > 0) {
            warnings.add(new Warning(queue + count(counts.get("late"), "late schedule") + "; see " + jobs, true));
        }
        if (counts.containsKey("runningLong")) {
            final String running = count(counts.get("runningLong"), "job") + " running for more than "
                    + LongRuns.LONG.toMinutes() + " minutes";
            warnings.add(new Warning(queue + running + "; see " + jobs, false));
        }
        if (counts.getOrDefault("dead", 0L) > 0) {
            warnings.add(
                    new Warning(queue + count(counts.get("dead"), "dead job") + "; see " + jobs + " --dead", false));
        }
        return warnings;
    }

    private static String count(final long number, final String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    @Override
    public List<Metric> metrics() {
        final String help = "Jobs of a queue that are waiting, ready, claimed or dead.";
        return List.of(
                new Metric("queue_jobs", false, help, "waiting", "ready", "claimed", "dead"),
                new Metric("queue_consumers", false, "Consumers of a queue in the whole cluster.", "consumers"),
                new Metric(
                        "queue_failing_consumers", false, "Consumers whose last attempts have all failed.", "failing"),
                new Metric(
                        "queue_unattended_jobs",
                        false,
                        "Jobs that are ready while the queue has no consumer.",
                        "unattended"),
                new Metric(
                        "queue_oldest_ready_seconds",
                        false,
                        "How long ago the job at the head of the line was due.",
                        "oldestSeconds"),
                new Metric(
                        "queue_next_run_timestamp_seconds",
                        false,
                        "When the next run of a repeated job is due.",
                        "nextRunSeconds"),
                new Metric(
                        "queue_late_schedules",
                        false,
                        "Repeated jobs that have not begun a minute after they were due.",
                        "late"),
                new Metric(
                        "queue_events",
                        true,
                        "Jobs put, jobs done, attempts failed, and jobs that died, in the whole cluster.",
                        "put",
                        "done",
                        "failed",
                        "died"));
    }

    @Override
    public Optional<ClientRequests> requests(final SchedulerClock clock) {
        return Optional.of(new QueueRequests(clock));
    }
}
