/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.programs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A control group of either version, which only root can make. */
final class ControlGroup implements AutoCloseable {
    private static final Path TOP = Path.of("/sys/fs/cgroup");

    private final boolean isFirstVersion;
    private final Path path;

    ControlGroup(final String controller) throws IOException {
        isFirstVersion = Files.exists(TOP.resolve(controller).resolve("tasks"));
        // Below the group of this process, whose limits must hold for its children too.
        final String own = Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                .map(line -> line.split(":", 3))
                .filter(fields -> List.of(fields[1].split(",", -1)).contains(controller))
                .map(fields -> "/" + controller + fields[2])
                .findFirst()
                .orElse("");
        path = Files.createTempDirectory(Path.of(TOP + own), "totemic-");
    }

    ControlGroup withMemory(final int mebibytes) throws IOException {
        Files.writeString(path.resolve(isFirstVersion ? "memory.limit_in_bytes" : "memory.max"), mebibytes + "M");
        return this;
    }

    /** So many microseconds in each 100 ms; 0 for no limit. */
    void limitProcessor(final int microseconds) throws IOException {
        final String none = isFirstVersion ? "-1" : "max";
        Files.writeString(
                path.resolve(isFirstVersion ? "cpu.cfs_quota_us" : "cpu.max"),
                microseconds == 0 ? none : String.valueOf(microseconds));
    }

    /** Changes the command so that it runs in this group. */
    ProcessBuilder around(final ProcessBuilder builder) {
        builder.command().addAll(0, List.of("sh", "-c", "echo $$ >$0 && exec \"$@\"", path + "/cgroup.procs"));
        return builder;
    }

    /** Its processes must have ended. */
    @Override
    public void close() throws IOException {
        Files.delete(path);
    }
}
