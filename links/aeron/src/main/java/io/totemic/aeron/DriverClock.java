/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * The clock of the media driver, which stands still while this process does. Otherwise the driver would close all
 * incoming streams after a pause, before it has read what waits for them, the token included.
 */
final class DriverClock implements NanoClock {

    /** Lets the driver's reports become due, but none of its timeouts. */
    static final long STEP_MAX_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final NanoClock real;
    private long lastNs;
    private long skippedNs;

    DriverClock(final NanoClock real) {
        this.real = real;
        lastNs = real.nanoTime();
    }

    @Override
    public long nanoTime() {
        final long nowNs = real.nanoTime();
        skippedNs += Math.max(0, nowNs - lastNs - STEP_MAX_NS);
        lastNs = nowNs;
        return nowNs - skippedNs;
    }

    /** The real time of the last reading. */
    long realNs() {
        return lastNs;
    }
}
