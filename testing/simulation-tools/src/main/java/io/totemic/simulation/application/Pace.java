/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** Lets a worker call at random moments, without waiting for each answer, but not without limit. */
final class Pace {
    private static final int PENDING_MAX = 4;

    /** A workload that nobody has used for this long is used at once, or it would seem to stand still. */
    private static final Duration UNUSED_MAX = Duration.ofMillis(600);

    private final Stage stage;
    private final Outcomes outcomes;
    private Duration next = Duration.ZERO;
    private Duration last = Duration.ZERO;
    private int pending;

    Pace(final Stage stage, final Outcomes outcomes) {
        this.stage = stage;
        this.outcomes = outcomes;
    }

    /** Whether the worker calls now, at this mean pause. If so, it must pass the call to {@link #count}. */
    boolean isDue(final Duration pause) {
        final Duration now = stage.now();
        final boolean isUnused = pending == 0
                && now.minus(UNUSED_MAX).compareTo(last) > 0
                && now.minus(UNUSED_MAX).compareTo(outcomes.lastConfirmed()) > 0;
        if (pending == PENDING_MAX || (now.compareTo(next) < 0 && !isUnused)) {
            return false;
        }
        last = now;
        // Some calls come in bursts, so that several are under way when a fault begins.
        next = now.plus(stage.isDrawn(3) ? Duration.ZERO : stage.upTo(pause.multipliedBy(3)));
        return true;
    }

    <T> CompletionStage<T> count(final CompletionStage<T> call) {
        pending++;
        return call.whenComplete((result, failure) -> pending--);
    }
}
