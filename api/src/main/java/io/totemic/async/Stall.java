/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/** The deadline of a wait that may go on for as long as it makes progress. */
@InternalApi
public final class Stall {

    private Stall() {}

    /** Runs {@code giveUp} on the timer's thread, after the first period in which {@code progress} has not changed. */
    public static void watch(
            final Duration period,
            final LongSupplier progress,
            final BiConsumer<Duration, Runnable> timer,
            final Runnable giveUp) {
        final long before = progress.getAsLong();
        timer.accept(period, () -> {
            if (progress.getAsLong() == before) {
                giveUp.run();
            } else {
                watch(period, progress, timer, giveUp);
            }
        });
    }
}
