/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.TotemicNode;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.Shown;
import io.totemic.queue.core.Phase;
import io.totemic.queue.core.QueueCommand;
import io.totemic.queue.core.QueueState;
import io.totemic.queue.core.Repetition;
import io.totemic.queue.core.StoredJob;
import io.totemic.queue.core.Suspensions;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;

/** Reports the wall clock of this node when jobs wait for it, and plans repeated jobs. Part of the actor. */
final class Timekeeper {

    private static final Logger QUEUE = NodeLoggers.get("totemic.QUEUE");

    /** A wall clock may jump, so it is read at least this often. */
    private static final long LOOK_MS = 1_000;

    private static final int PLANS_MAX = 64;

    private final TotemicNode node;
    private final InstantSource clock;
    private final Suspensions suspensions;
    private final Consumer<QueueCommand> send;
    private int quorateNodes = Integer.MAX_VALUE;
    private boolean isReporting;
    private boolean isPlanning;
    private boolean hasWarned;

    Timekeeper(
            final TotemicNode node,
            final InstantSource clock,
            final Suspensions suspensions,
            final Consumer<QueueCommand> send) {
        this.suspensions = suspensions;
        this.node = node;
        this.clock = clock;
        this.send = send;
    }

    void onVerdict(final QuorumStatus status) {
        quorateNodes = status.verdict().isQuorate() ? status.members().size() : Integer.MAX_VALUE;
    }

    /** Returns when to call this again, even without a new state. */
    Optional<Duration> onState(final QueueState state) {
        if (!isPlanning && !state.jobs().in(Phase.UNPLANNED).isEmpty()) {
            plan(state.jobs().in(Phase.UNPLANNED));
        }
        if (isReporting || !state.needsWallClock()) {
            return Optional.empty();
        }
        final long nowMs = clock.millis();
        final long waitMs =
                state.clocks().untilReportMs(state.jobs(), node.self(), nowMs).orElse(LOOK_MS);
        if (waitMs > 0) {
            return Optional.of(Duration.ofMillis(Math.min(waitMs, LOOK_MS)));
        }
        isReporting = true;
        send.accept(new QueueCommand.ReportClock(nowMs, majority()));
        return Optional.empty();
    }

    /** Where votes or an operator let half of the nodes or fewer serve, all their clocks must do. */
    private int majority() {
        return Math.min(
                quorateNodes, NodeServices.of(node).primaryRule().votes().size() / 2 + 1);
    }

    /** A report that has waited through an outage must not bring the time from before it. Safe from any thread. */
    QueueCommand refreshed(final QueueCommand command) {
        return command instanceof QueueCommand.ReportClock report
                ? new QueueCommand.ReportClock(clock.millis(), report.majority())
                : command;
    }

    private void plan(final Collection<StoredJob> jobs) {
        final List<QueueCommand.Occurrence> plans = jobs.stream()
                .flatMap(job -> planOf(job).stream())
                .limit(PLANS_MAX)
                .toList();
        if (!plans.isEmpty()) {
            isPlanning = true;
            send.accept(new QueueCommand.Plan(plans));
        }
    }

    private Optional<QueueCommand.Occurrence> planOf(final StoredJob job) {
        final Optional<Long> atMs = nextOf(suspensions.withMissedRuns(job));
        if (atMs.isEmpty() && !hasWarned) {
            hasWarned = true;
            QUEUE.warn(
                    "Other nodes must plan job {}, because this one cannot follow \"{}\"",
                    Shown.text(job.id()),
                    Shown.text(job.repetition().schedule()));
        }
        return atMs.map(ms -> new QueueCommand.Occurrence(job.id(), job.rank(), ms));
    }

    /** What follows the last run of a job. After a change during that run, either schedule may be due. */
    static Optional<Long> nextOf(final StoredJob job) {
        final Repetition repetition = job.repetition();
        final long byFormer = repetition.former().isEmpty()
                ? Occurrences.NEVER
                : nextOf(repetition.former(), job.dueMs(), repetition.coveredMs())
                        .orElse(Occurrences.NEVER);
        return nextOf(repetition.schedule(), job.dueMs(), repetition.coveredMs())
                .map(ms -> Math.min(ms, byFormer));
    }

    /** Empty if this JVM does not know the time zone, or this build refuses an expression that an earlier one took. */
    static Optional<Long> nextOf(final String schedule, final long anchorMs, final long afterMs) {
        try {
            return Optional.of(Occurrences.parse(schedule).next(anchorMs, afterMs));
        } catch (final RuntimeException unknown) {
            return Optional.empty();
        }
    }

    /** Is 0 if this JVM cannot follow the schedule, for example because it does not know the time zone. */
    static long skippedBy(final StoredJob job) {
        try {
            return job.repetition() == null
                    ? 0
                    : Occurrences.parse(job.repetition().schedule())
                            .countAfter(job.dueMs(), job.repetition().coveredMs());
        } catch (final RuntimeException unknown) {
            return 0;
        }
    }

    void onAnswered(final QueueCommand command) {
        isReporting &= !(command instanceof QueueCommand.ReportClock);
        isPlanning &= !(command instanceof QueueCommand.Plan);
    }
}
