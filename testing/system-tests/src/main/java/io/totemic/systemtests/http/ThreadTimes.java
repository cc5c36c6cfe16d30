/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.http;

import io.totemic.systemtests.harness.ProcessFigures;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/**
 * Where the processor time of a node has gone, from {@code /proc/PID/task}.
 *
 * @param loopWaitNs time for which the ring loop could run but had no core
 * @param collectorNs time of the thread on which the serial collector runs, while all others stand still
 */
record ThreadTimes(long atNs, long loopNs, long loopWaitNs, long collectorNs, long compilersNs, long allNs) {

    private static final String LOOP = "totemic-ring-";

    static ThreadTimes of(final long pid) throws IOException {
        long loopNs = 0;
        long loopWaitNs = 0;
        long collectorNs = 0;
        long compilersNs = 0;
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
            for (final Path thread : threads) {
                try {
                    final String name = Files.readString(thread.resolve("comm"));
                    final String[] times =
                            Files.readString(thread.resolve("schedstat")).split(" ", -1);
                    if (name.startsWith(LOOP)) {
                        loopNs += Long.parseLong(times[0]);
                        loopWaitNs += Long.parseLong(times[1]);
                    } else if (name.startsWith("VM Thread")) {
                        collectorNs += Long.parseLong(times[0]);
                    } else if (name.contains("Compiler")) {
                        compilersNs += Long.parseLong(times[0]);
                    }
                } catch (final IOException ended) {
                    // The threads of interest do not end.
                }
            }
        }
        final long allNs = (long) (ProcessFigures.of(pid).cpuTicks() * ProcessFigures.NANOS_PER_TICK);
        return new ThreadTimes(System.nanoTime(), loopNs, loopWaitNs, collectorNs, compilersNs, allNs);
    }

    /** For people: what was used since {@code before}, during so many rotations. */
    String since(final ThreadTimes before, final long rotations) {
        final double percent = 100.0 / (atNs - before.atNs);
        return String.format(
                Locale.ROOT,
                "its ring loop ran %.1f us a rotation and waited %.1f us for a core; of a core, the loop used %.1f %%,"
                        + " the collector %.2f %%, compilers %.1f %%, all threads %.1f %%",
                (loopNs - before.loopNs) / 1e3 / rotations,
                (loopWaitNs - before.loopWaitNs) / 1e3 / rotations,
                (loopNs - before.loopNs) * percent,
                (collectorNs - before.collectorNs) * percent,
                (compilersNs - before.compilersNs) * percent,
                (allNs - before.allNs) * percent);
    }
}
