/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.async.Activities;
import java.util.function.BooleanSupplier;
import org.springframework.context.SmartLifecycle;

/**
 * When the context closes, ends the elections, roles and listeners of the application, and waits for their last calls.
 * That is after the web server and the schedulers have stopped, and before any bean is destroyed.
 */
final class LastCalls implements SmartLifecycle {

    /** The executors and schedulers of Spring stop in the phase in the middle. */
    private static final int PHASE = DEFAULT_PHASE / 2 - 100;

    private final Activities activities;
    private final BooleanSupplier isClosing;

    LastCalls(final Activities activities, final BooleanSupplier isClosing) {
        this.activities = activities;
        this.isClosing = isClosing;
    }

    @Override
    public void start() {}

    /** A context that is only stopped or paused may be started again, and nobody would open these once more. */
    @Override
    public void stop(final Runnable onStopped) {
        if (!isClosing.getAsBoolean()) {
            onStopped.run();
            return;
        }
        // A last request may have added a consumer, or the context was stopped before it was closed.
        activities
                .stop(Activities.Kind.CONSUMER)
                .thenCompose(done -> activities.stop(Activities.Kind.OFFICE))
                .handle((done, failure) -> activities.stop(Activities.Kind.LISTENER))
                .thenCompose(listeners -> listeners)
                .whenComplete((done, failure) -> onStopped.run());
    }

    @Override
    public void stop() {
        stop(() -> {});
    }

    /** Always, so that this is stopped at the close of a context that was paused before. */
    @Override
    public boolean isRunning() {
        return true;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }
}
