/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.shortages;

import io.totemic.systemtests.harness.LoopDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Puts the programs of one host on a disk of their own, under their usual paths, and slows down its reads. */
final class SystemDisk implements AutoCloseable {
    private static final int MEBIBYTES = 1024;

    private final LoopDisk disk = new LoopDisk(MEBIBYTES);
    private final String device;

    SystemDisk() throws IOException, InterruptedException {
        final long number = (Long) Files.getAttribute(disk.path(), "unix:dev");
        device = (number >> 8 & 0xFFF) + ":" + ((number & 0xFF) | (number >> 12 & 0xFFF00));
    }

    /** Must come before the daemon starts. */
    void install(final Host host, final Engine engine) throws InterruptedException {
        for (final Path program : engine.programs()) {
            host.run("cp -a --parents $2 $1; mount --bind $1$2 $2", disk.path(), program);
        }
        host.run("sync -f $1", disk.path());
        evict(host);
    }

    /** The page cache forgets all that is not locked or mapped, as during a backup. */
    void evict(final Host host) throws InterruptedException {
        host.run("find $1 -type f -size +15k -exec dd if={} iflag=nocache count=0 status=none ';'", disk.path());
    }

    /** Lets the processes of the group read so many bytes a second from this disk; 0 for no limit. */
    void limit(final ControlGroup group, final int bytes) throws IOException {
        if (group.isFirstVersion()) {
            group.write("blkio.throttle.read_bps_device", device + " " + bytes);
        } else {
            group.write("io.max", device + " rbps=" + (bytes == 0 ? "max" : bytes));
        }
    }

    @Override
    public void close() {
        disk.close();
    }
}
