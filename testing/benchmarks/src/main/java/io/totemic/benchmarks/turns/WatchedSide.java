/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.turns;

import io.totemic.systemtests.harness.ProcessFigures;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.UncheckedIOException;
import java.util.Locale;

/** Counts the processor time that a side uses between its turns, and so takes from its rivals. */
final class WatchedSide<R> {
    private final Side<R> side;
    private ProcessFigures idleSince;
    private long idleTicks;
    private long idleNs;

    WatchedSide(final Side<R> side) {
        this.side = side;
        idleSince = now();
    }

    R takeTurn(final double seconds) throws InterruptedException {
        countIdleTime();
        final R result = side.turn().take(seconds);
        idleSince = now();
        return result;
    }

    /** Its name, and the share of a core that it has used between its turns. */
    String idleShare() {
        countIdleTime();
        final double percent = 100 * ProcessFigures.NANOS_PER_TICK * idleTicks / idleNs;
        return String.format(Locale.ROOT, "%s %.0f %%", side.name(), percent);
    }

    private void countIdleTime() {
        final ProcessFigures now = now();
        idleTicks += now.cpuTicks() - idleSince.cpuTicks();
        idleNs += now.atNs() - idleSince.atNs();
        idleSince = now;
    }

    private ProcessFigures now() {
        try {
            return new ProcessFigures(
                    side.pids().stream()
                            .mapToLong(pid -> ProcessFigures.of(pid).cpuTicks())
                            .sum(),
                    System.nanoTime());
        } catch (final UncheckedIOException gone) {
            throw new ScenarioFailure(side.name() + ": a process has ended", gone);
        }
    }
}
