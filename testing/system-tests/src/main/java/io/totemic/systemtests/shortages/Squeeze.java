/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.shortages;

import java.io.IOException;
import java.util.List;

/** Brings a {@link Shortage} upon one host. It limits only file systems and control groups that it has made. */
final class Squeeze {
    private static final long SPARE_BYTES = 48L * 1024 * 1024;

    /** The kernel kills it at the limit of the group. Its own limit protects the machine if that should fail. */
    private static final String HOG = """
            ulimit -v 1000000
            echo 1000 >/proc/self/oom_score_adj
            while sleep 0.3; do tail /dev/zero; done 2>/dev/null""";

    /** Sets the limit to the lowest number that is free, so that all below it are in use. */
    private static final String NO_DESCRIPTORS = """
            free=0
            while [ -L /proc/$1/fd/$free ]; do free=$((free + 1)); done
            prlimit --nofile=$free: --pid $1""";

    private final Shortage shortage;
    private final Host host;
    private ControlGroup group;
    private SystemDisk disk;

    Squeeze(final Shortage shortage, final Host host) {
        this.shortage = shortage;
        this.host = host;
    }

    /** Must come before the daemon starts. */
    void prepare(final Engine engine) throws IOException, InterruptedException {
        group = switch (shortage) {
            case THREADS -> new ControlGroup("pids");
            case DISK -> new ControlGroup("blkio");
            case MEMORY -> new ControlGroup("memory");
            case SPACE, DESCRIPTORS -> null;
        };
        if (group != null) {
            host.aroundDaemon(group::around);
        }
        // A page of the cache counts for the group that has read it first, so the daemon needs files of its own.
        if (shortage == Shortage.DISK || shortage == Shortage.MEMORY) {
            disk = new SystemDisk();
            disk.install(host, engine);
        }
    }

    void begin() throws IOException, InterruptedException {
        switch (shortage) {
            case SPACE -> host.run("for folder in /run /dev/shm; do ! cat /dev/zero >$folder/filler; done");
            case THREADS -> group.write("pids.max", 1);
            case DISK -> {
                disk.evict(host);
                disk.limit(group, 2);
            }
            case DESCRIPTORS -> host.run(NO_DESCRIPTORS, host.daemon().pid());
            case MEMORY -> {
                final boolean isFirst = group.isFirstVersion();
                final long usedBytes = group.read(isFirst ? "memory.usage_in_bytes" : "memory.current");
                group.write(isFirst ? "memory.limit_in_bytes" : "memory.max", usedBytes + SPARE_BYTES);
                host.start(group.around(List.of("sh", "-c", HOG)));
            }
        }
    }

    /** Lets the processes of the host end: one that waits for a disk cannot even be killed. */
    void release() throws IOException {
        if (shortage == Shortage.DISK && disk != null) {
            disk.limit(group, 0);
        }
    }

    /** Must come after the host has ended. */
    void remove() throws IOException {
        if (disk != null) {
            disk.close();
        }
        if (group != null) {
            group.close();
        }
    }
}
