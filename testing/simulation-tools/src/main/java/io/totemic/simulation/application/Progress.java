/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Demands that workloads go on while a fault lasts. */
final class Progress {
    private static final Duration LOOK = Duration.ofMillis(200);

    private final Stage stage;
    private final List<Workload> workloads;
    private final Duration began;

    /** For a fault that begins now. Its time counts once the clients that failed earlier have lost their sessions. */
    Progress(final Stage stage, final List<Workload> workloads) {
        this.stage = stage;
        this.workloads = workloads;
        began = Collections.max(List.of(stage.now(), stage.hosts().sessionsEndAt()));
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
            for (final Workload workload : workloads) {
                final Duration since = Collections.max(List.of(began, workload.servedUntil()));
                stage.findings()
                        .check(
                                stage.now().minus(since).compareTo(standstill) <= 0,
                                () -> "Progress: " + workload + " has stood still since " + Findings.seconds(since)
                                        + ", where " + Findings.seconds(standstill) + " are allowed");
            }
        }
    }
}
