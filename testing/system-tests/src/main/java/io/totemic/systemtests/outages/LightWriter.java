/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.outages;

import io.totemic.systemtests.harness.Child;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;

/** Writes one value after the other while it is on, and reports the time of each confirmation. */
final class LightWriter {
    static final String WROTE = "WROTE";
    static final int VALUE_BYTES = 100;
    private static final long REST_MS = 5;

    private volatile boolean isOn;

    /** {@code write} returns whether the write was confirmed. */
    LightWriter(final BooleanSupplier write) {
        final Thread thread = new Thread(
                () -> {
                    while (true) {
                        if (isOn && write.getAsBoolean()) {
                            Child.report(WROTE + " " + System.nanoTime());
                        }
                        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(REST_MS));
                    }
                },
                "writer");
        thread.setDaemon(true);
        thread.start();
    }

    void turn(final String onOrOff) {
        isOn = onOrOff.equals("ON");
    }

    /** The longest part of a period without any of these confirmations, which are in order. */
    static long longestGapNs(final LongStream confirmedNs, final long fromNs, final long toNs) {
        long longestNs = 0;
        long lastNs = fromNs;
        for (final long atNs :
                confirmedNs.filter(each -> each > fromNs && each < toNs).toArray()) {
            longestNs = Math.max(longestNs, atNs - lastNs);
            lastNs = atNs;
        }
        return Math.max(longestNs, toNs - lastNs);
    }
}
