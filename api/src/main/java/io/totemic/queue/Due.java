/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import java.time.Duration;
import java.time.Instant;

/** When a job becomes ready. */
public final class Due {

    static final Due NOW = new Due(0, null);

    final int delayS;
    final Long atMs;

    private Due(final int delayS, final Long atMs) {
        this.delayS = delayS;
        this.atMs = atMs;
    }

    /**
     * After this time, rounded up to whole seconds: never earlier, and up to 2 s later. No wall clock is read, and the
     * time in which the queue does not serve is not counted. A negative time means at once.
     */
    public static Due after(final Duration delay) {
        return delay.isNegative() ? NOW : new Due(Seconds.of(delay, "the delay"), null);
    }

    /** When the wall clocks of more than half of the nodes have passed this instant. */
    public static Due at(final Instant instant) {
        try {
            final long ms = instant.toEpochMilli();
            return new Due(0, Math.addExact(ms, Instant.ofEpochMilli(ms).isBefore(instant) ? 1 : 0));
        } catch (final ArithmeticException e) {
            throw new IllegalArgumentException(
                    "the instant is " + instant + ", must fit into a long of milliseconds", e);
        }
    }

    @Override
    public String toString() {
        return atMs == null ? "after " + delayS + " s" : "at " + Instant.ofEpochMilli(atMs);
    }
}
