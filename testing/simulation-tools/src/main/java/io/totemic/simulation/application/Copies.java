/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.queue.core.Worker;
import io.totemic.simulation.copies.WatchedCopies;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Each instance keeps a copy of some keys of the map, which must equal the map through all faults and procedures. */
final class Copies implements Workload {
    private final Stage stage;
    private final WatchedCopies copies;

    Copies(final Stage stage) {
        this.stage = stage;
        copies = new WatchedCopies(stage.random().split(), stage.findings()::count);
    }

    /** Only one seed in six has this workload, because its writes leave the map hardly any quiet moment. */
    static boolean isPartOf(final Stage stage) {
        return Math.floorMod(stage.cluster().seed(), 6) == 4;
    }

    @Override
    public Worker open(final Instance instance) {
        return copies.open(instance.toString(), instance.map(Records.MAP))::step;
    }

    @Override
    public void checkStep() {
        stage.findings()
                .check(copies.mistake().isEmpty(), () -> copies.mistake().orElseThrow());
    }

    /** The progress of this map is demanded by {@link Records}. */
    @Override
    public Duration servedUntil() {
        return stage.now();
    }

    @Override
    public boolean needsRoom() {
        return true;
    }

    /** The copies are checked all the time. */
    @Override
    public CompletionStage<?> audit(final Instance reader) {
        return CompletableFuture.completedFuture(null);
    }

    /** A copy must follow the map through a loss too. */
    @Override
    public void mayHaveLost(final Duration since) {}

    @Override
    public String toString() {
        return "the copies";
    }
}
