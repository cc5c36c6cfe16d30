/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Ends all faults, waits until everything serves again, and checks that nothing confirmed is missing. */
final class Checkpoint {
    private final Stage stage;
    private final Application application;
    private final Operator operator;
    private Duration last = Duration.ZERO;

    Checkpoint(final Stage stage, final Application application, final Operator operator) {
        this.stage = stage;
        this.application = application;
        this.operator = operator;
    }

    void pass() {
        stage.hosts().heal();
        application.clients().forEach(instance -> instance.client().heal());
        application.nodes().forEach(instance -> instance.setListenersHanging(false));
        operator.awaitReady();
        final Duration ready = stage.now();
        final List<Workload> workloads = application.workloadsOf(application.instances());
        stage.await(
                "Service",
                TimeLimits.CALLS.plus(stage.limits().takeover()),
                () -> workloads.stream()
                        .filter(workload -> workload.servedUntil().compareTo(ready) <= 0)
                        .map(workload -> workload + " does not go on in a healthy cluster")
                        .findFirst());
        final Instance reader = stage.anyOf(application.instances());
        for (final Workload workload : workloads) {
            final CompletableFuture<?> audit = workload.audit(reader).toCompletableFuture();
            stage.await(
                    "Service",
                    TimeLimits.CALLS,
                    () -> audit.isDone() ? Optional.empty() : Optional.of(reader + " cannot read " + workload));
        }
        operator.awaitReady();
        last = ready;
    }

    /** Every node has on its disk what was confirmed before this moment. */
    Duration last() {
        return last;
    }
}
