/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** What is known of a counter that only its holders increase. It must lose no confirmed increment. */
final class Counter {
    private record Increment(Duration confirmedAt, long value) {}

    private final String key;
    private final Stage stage;
    private final List<Increment> increments = new ArrayList<>();
    private Duration lastConfirmed = Duration.ZERO;
    private boolean isExcused;

    Counter(final String key, final Stage stage) {
        this.key = key;
        this.stage = stage;
    }

    /** All values have one length, because a full cluster accepts only writes that need no room. */
    static String textOf(final long value) {
        return String.format(Locale.ROOT, "%08d", value);
    }

    /** A read that was called at this moment has returned this value. */
    void onRead(final Instance reader, final Duration calledAt, final long value) {
        for (int i = increments.size() - 1; i >= 0; i--) {
            final Increment last = increments.get(i);
            if (last.confirmedAt.compareTo(calledAt) < 0) {
                check(value >= last.value, () -> reader + " reads " + value + " after " + last.value);
                return;
            }
        }
    }

    void onConfirmed(final Instance writer, final long value) {
        stage.findings().count("confirmed increments");
        lastConfirmed = stage.now();
        check(
                increments.stream().noneMatch(earlier -> earlier.value == value),
                () -> writer + " has raised it to " + value + ", as another increment had before");
        increments.add(new Increment(lastConfirmed, value));
    }

    private void check(final boolean holds, final Supplier<String> what) {
        stage.findings()
                .check(holds || isExcused, () -> "Counter: " + key + " has lost an increment, since " + what.get());
    }

    Duration lastConfirmed() {
        return lastConfirmed;
    }

    /** A holder without a fence has paused with a write under way, which the manual allows to come late. */
    void excuse() {
        stage.findings().count("counters excused after a pause");
        isExcused = true;
    }

    /** No late write is under way any longer, so the counter must be right from now on. */
    void endExcuse() {
        if (isExcused) {
            increments.clear();
        }
        isExcused = false;
    }

    void mayHaveLost(final Duration since) {
        increments.removeIf(increment -> increment.confirmedAt.compareTo(since) >= 0);
    }
}
