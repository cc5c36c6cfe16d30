/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Lets a worker call at random moments, without waiting for each answer, but not without limit. */
final class Pace {
    private static final int PENDING_MAX = 4;

    private final Stage stage;
    private final Supplier<Duration> pause;
    private Duration next = Duration.ZERO;
    private int pending;

    /** At the usual pace of the run. */
    Pace(final Stage stage) {
        this(stage, stage.setup()::pause);
    }

    /** {@code pause} gives the mean time until the next call. */
    Pace(final Stage stage, final Supplier<Duration> pause) {
        this.stage = stage;
        this.pause = pause;
    }

    /** Whether the worker calls now. If so, it must pass the call to {@link #count}. */
    boolean isDue() {
        if (pending == PENDING_MAX || stage.now().compareTo(next) < 0) {
            return false;
        }
        // Some calls come in bursts, so that several are under way when a fault begins.
        next = stage.now()
                .plus(stage.isDrawn(3) ? Duration.ZERO : stage.upTo(pause.get().multipliedBy(3)));
        return true;
    }

    <T> CompletionStage<T> count(final CompletionStage<T> call) {
        pending++;
        return call.whenComplete((result, failure) -> pending--);
    }
}
