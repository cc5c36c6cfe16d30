/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Limits the processor time of child processes as a container would, by control groups of either version. */
public final class ProcessorLimits implements AutoCloseable {
    private static final Path FIRST_VERSION = Path.of("/sys/fs/cgroup/cpu");
    private static final int PERIOD_US = 100_000;

    private final boolean isFirstVersion = Files.exists(FIRST_VERSION.resolve("cpu.cfs_quota_us"));
    private final List<Path> groups = new ArrayList<>();

    /** Gives the process a group of its own, with this share of one core. */
    public void limit(final long pid, final int percent) {
        final Path group = (isFirstVersion ? FIRST_VERSION : FIRST_VERSION.getParent()).resolve("totemic-" + pid);
        final int quotaUs = PERIOD_US / 100 * percent;
        try {
            groups.add(Files.createDirectory(group));
            if (isFirstVersion) {
                Files.writeString(group.resolve("cpu.cfs_quota_us"), String.valueOf(quotaUs));
            } else {
                Files.writeString(group.resolve("cpu.max"), quotaUs + " " + PERIOD_US);
            }
            Files.writeString(group.resolve("cgroup.procs"), String.valueOf(pid));
        } catch (final IOException refused) {
            throw new ScenarioFailure(
                    "this needs root, and control groups with the controller cpu: " + refused, refused);
        }
    }

    /** Removes the groups, whose processes must have ended. */
    @Override
    public void close() throws IOException {
        for (final Path group : groups) {
            Files.delete(group);
        }
    }
}
