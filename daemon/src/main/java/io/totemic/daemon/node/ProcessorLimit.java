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

    private static final String COUNTER = "nr_throttled ";

    private final Path root;

    /** {@code root} has the directories {@code proc} and {@code sys}. */
    ProcessorLimit(final Path root) {
        this.root = root;
    }

    /** The periods in which the group has used up its time; 0 if that is not known. The group may change. */
    long throttledPeriods() {
        try {
            for (final String line : Files.readAllLines(root.resolve("proc/self/cgroup"))) {
                final String[] fields = line.split(":", 3);
                if (fields.length == 3 && fields[1].isEmpty()) {
                    return countOf(root.resolve("sys/fs/cgroup"), fields[2]);
                }
                if (fields.length == 3 && List.of(fields[1].split(",", -1)).contains("cpu")) {
                    return countOf(root.resolve("sys/fs/cgroup/cpu"), fields[2]);
                }
            }
        } catch (final IOException | NumberFormatException unknown) {
            // Other systems have no such limit.
        }
        return 0;
    }

    /** A container may have its own group mounted in place of the whole tree. */
    private static long countOf(final Path mount, final String group) throws IOException {
        final Path inTree = Path.of(mount + group);
        return Files.readAllLines((Files.isDirectory(inTree) ? inTree : mount).resolve("cpu.stat")).stream()
                .filter(line -> line.startsWith(COUNTER))
                .mapToLong(line -> Long.parseLong(line.substring(COUNTER.length())))
                .sum();
    }
}
