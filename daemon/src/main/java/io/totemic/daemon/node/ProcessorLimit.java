/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Tells from the files of Linux's control groups, of either version, how often this process has been throttled. */
final class ProcessorLimit {

    /**
     * The periods in which the group has run under a limit, and those in which it has used up its time. Both stand
     * still once the limit is removed.
     */
    record Periods(long limited, long throttled) {
        static final Periods NONE = new Periods(0, 0);
    }

    private final Path root;

    /** {@code root} has the directories {@code proc} and {@code sys}. */
    ProcessorLimit(final Path root) {
        this.root = root;
    }

    /** None if they are not known. The group may change. */
    Periods periods() {
        try {
            for (final String line : Files.readAllLines(root.resolve("proc/self/cgroup"))) {
                final String[] fields = line.split(":", 3);
                if (fields.length == 3 && fields[1].isEmpty()) {
                    return periodsOf(root.resolve("sys/fs/cgroup"), fields[2]);
                }
                if (fields.length == 3 && List.of(fields[1].split(",", -1)).contains("cpu")) {
                    return periodsOf(root.resolve("sys/fs/cgroup/cpu"), fields[2]);
                }
            }
        } catch (final IOException | NumberFormatException unknown) {
            // Other systems have no such limit.
        }
        return Periods.NONE;
    }

    /** A container may have its own group mounted in place of the whole tree. */
    private static Periods periodsOf(final Path mount, final String group) throws IOException {
        final Path inTree = Path.of(mount + group);
        final List<String> lines = Files.readAllLines((Files.isDirectory(inTree) ? inTree : mount).resolve("cpu.stat"));
        return new Periods(countOf("nr_periods ", lines), countOf("nr_throttled ", lines));
    }

    private static long countOf(final String counter, final List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith(counter))
                .mapToLong(line -> Long.parseLong(line.substring(counter.length())))
                .sum();
    }
}
