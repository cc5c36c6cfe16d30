/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.ReplicationSettings;
import io.totemic.replicated.engine.ReplicaSignal.HandOverDue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** The wait of a node that leaves, until others have the state of its replica or the time for that is over. */
final class HandOver<S, C, R> {

    /** A hand-over that takes longer is logged. */
    private static final Duration REPORTED_AFTER = Duration.ofMillis(500);

    private final TimerScheduler<Command<S, C, R>> timers;
    private final Duration limit;
    private final ReplicaReport report;
    private final List<CompletableFuture<Done>> waiting = new ArrayList<>();

    HandOver(final TimerScheduler<Command<S, C, R>> timers, final Duration limit, final ReplicaReport report) {
        this.timers = timers;
        this.limit = limit;
        this.report = report;
    }

    static Duration limitOf(final ReplicationSettings<?, ?> settings, final ActorSystem<?> system) {
        return settings.handOver() == null
                ? system.settings().config().getDuration("totemic.replicas.hand-over")
                : settings.handOver();
    }

    void begin(final CompletableFuture<Done> gone) {
        waiting.add(gone);
        timers.startSingleTimer(new HandOverDue<>(false), REPORTED_AFTER);
        timers.startSingleTimer(new HandOverDue<>(true), limit);
    }

    void onDue(final boolean isOver) {
        if (!waiting.isEmpty()) {
            report.onSlowHandOver(limit, isOver);
        }
        if (isOver) {
            complete();
        }
    }

    void complete() {
        waiting.forEach(gone -> gone.complete(Done.getInstance()));
        waiting.clear();
    }
}
