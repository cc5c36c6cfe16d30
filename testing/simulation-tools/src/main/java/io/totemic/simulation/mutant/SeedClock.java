/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.mutant;

import java.util.concurrent.TimeUnit;

/**
 * How long a seed has run, without the time in which it has waited for a processor. Otherwise a busy machine would make
 * a seed look like a hang, and its mutant would count as found. Safe from any thread.
 */
final class SeedClock {
    static final long LOOKS_APART_NS = TimeUnit.SECONDS.toNanos(1);

    private long lastProcessorNs;
    private long spentNs;

    /** A seed begins, and the JVM has used this much processor time. */
    synchronized void reset(final long processorNs) {
        lastProcessorNs = processorNs;
        spentNs = 0;
    }

    /** Takes the next look at the thread of the seed, and returns the time so far. */
    synchronized long look(final Thread.State state, final long processorNs) {
        spentNs += state == Thread.State.RUNNABLE ? processorNs - lastProcessorNs : LOOKS_APART_NS;
        lastProcessorNs = processorNs;
        return spentNs;
    }
}
