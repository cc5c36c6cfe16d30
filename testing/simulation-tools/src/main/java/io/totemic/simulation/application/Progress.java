/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Demands that workloads go on while a fault lasts. */
final class Progress {
    private static final Duration LOOK = Duration.ofMillis(200);

    private record Turn(Duration from, Duration until, boolean isOver) {}

    private final Stage stage;
    private final List<? extends Served> workloads;
    private final Duration began;

    /** When the first turn of a slow holder has begun, and when it was last seen. */
    private final Map<Served, Turn> slowTurns = new HashMap<>();

    private Optional<Instance> slow = Optional.empty();
    private Duration slowTurnMax = Duration.ZERO;

    /** For a fault that begins now. Its time counts once the clients that failed earlier have lost their sessions. */
    Progress(final Stage stage, final List<? extends Served> workloads) {
        this.stage = stage;
        this.workloads = workloads;
        began = Collections.max(List.of(stage.now(), stage.hosts().sessionsEndAt()));
    }

    /**
     * A slow holder that keeps its lease is working, and nothing may take its lock. So its first turn, of at most this
     * length, is no standstill. The turn is over at the first gap in its lease.
     */
    void allowSlowTurn(final Instance holder, final Duration longest) {
        slow = Optional.of(holder);
        slowTurnMax = longest;
    }

    private Duration endOfSlowTurn(final Served workload) {
        final Duration now = stage.now();
        final boolean isHeld = slow.filter(workload::isHeldBy).isPresent();
        if (isHeld) {
            slowTurns.putIfAbsent(workload, new Turn(now, now, false));
        }
        slowTurns.computeIfPresent(
                workload,
                (same, turn) -> isHeld && !turn.isOver && now.minus(turn.from).compareTo(slowTurnMax) <= 0
                        ? new Turn(turn.from, now, false)
                        : new Turn(turn.from, turn.until, true));
        return slowTurns.containsKey(workload) ? slowTurns.get(workload).until : began;
    }

    /**
     * Runs the cluster until each workload has been served later than {@code length} from now.
     *
     * @param standstill how long a workload may stand still
     * @param look further checks, which run several times a second
     */
    void watch(final Duration length, final Duration standstill, final Runnable look) {
        final Duration end = stage.now().plus(length);
        while (stage.now().compareTo(end) < 0
                || workloads.stream()
                        .anyMatch(workload -> workload.servedUntil().compareTo(end) < 0)) {
            stage.runFor(LOOK);
            look.run();
            for (final Served workload : workloads) {
                final Duration since = Collections.max(List.of(began, workload.servedUntil(), endOfSlowTurn(workload)));
                final Duration allowed = standstill.plus(workload.allowance());
                stage.findings()
                        .check(
                                stage.now().minus(since).compareTo(allowed) <= 0,
                                () -> "Progress: " + workload + " has stood still since " + Findings.seconds(since)
                                        + ", where " + Findings.seconds(allowed) + " are allowed");
            }
        }
    }
}
