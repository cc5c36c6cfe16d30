/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import io.totemic.annotation.InternalApi;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The time of day, split into a part that runs steadily and the steps by which somebody has set the clock. A host
 * without a battery starts in 2002, and is set right when its node already runs; a time that was noted before must then
 * move by the same step, or the node seems to be up for 24 years. Safe from any thread.
 */
@InternalApi
public final class SteadyClock {

    /** Smaller differences are not taken for steps, so that a time which was shown once stays the same. */
    private static final long STEP_MIN_MS = 100;

    private final LongSupplier wallMs;
    private final LongSupplier monotonicNs;
    private final long originMs;
    private final long originNs;
    private volatile long stepMs;

    /** Reads these clocks: the time of day in ms since 1970, and a time in ns that nobody can set. */
    public SteadyClock(final LongSupplier wallMs, final LongSupplier monotonicNs) {
        this.wallMs = wallMs;
        this.monotonicNs = monotonicNs;
        originNs = monotonicNs.getAsLong();
        originMs = wallMs.getAsLong();
    }

    /** The time of day in ms since 1970, as the host has it now. */
    public long wallMs() {
        return wallMs.getAsLong();
    }

    /** What the time of day would be if the clock had not been set since this object was created. */
    public long steadyMs() {
        return originMs + TimeUnit.NANOSECONDS.toMillis(monotonicNs.getAsLong() - originNs);
    }

    /** The sum of all steps since this object was created; negative if the clock was set back. */
    public long stepMs() {
        final long beforeMs = steadyMs();
        final long measuredMs = wallMs() - beforeMs;
        // A pause of this thread between the readings would look like a step.
        final boolean isExact = steadyMs() - beforeMs < STEP_MIN_MS / 2;
        if (isExact && Math.abs(measuredMs - stepMs) >= STEP_MIN_MS) {
            stepMs = measuredMs;
        }
        return stepMs;
    }
}
