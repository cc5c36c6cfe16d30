/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.log;

import io.totemic.annotation.InternalApi;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits the lines that remote input can cause: each line passes once a minute, and only so many different ones do. The
 * next line that passes says how many were left out. Safe from any thread.
 */
@InternalApi
public final class LogLimit {
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);

    private final int linesMax;
    private final LongSupplier clockNs;
    private final Map<String, Long> passedAtNs = new LinkedHashMap<>();
    private long leftOut;

    /** Lets so many different lines pass in a minute. */
    public LogLimit(final int linesMax, final LongSupplier clockNs) {
        this.linesMax = linesMax;
        this.clockNs = clockNs;
    }

    /** The text to log; empty if the line must be left out. */
    public synchronized Optional<String> admit(final String line) {
        final long nowNs = clockNs.getAsLong();
        final Iterator<Long> oldest = passedAtNs.values().iterator();
        while (oldest.hasNext() && nowNs - oldest.next() >= MINUTE_NS) {
            oldest.remove();
        }
        if (passedAtNs.size() >= linesMax || passedAtNs.putIfAbsent(line, nowNs) != null) {
            leftOut++;
            return Optional.empty();
        }
        final String text = leftOut == 0 ? line : line + " (earlier lines that were left out: " + leftOut + ")";
        leftOut = 0;
        return Optional.of(text);
    }
}
