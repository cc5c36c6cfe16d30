/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.outages;

import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.LoopDisk;
import io.totemic.systemtests.harness.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Three servers of one system, each with a {@link LightWriter} on its host. */
abstract class Service extends Cluster {
    static final int NODES = 3;
    static final long LIMIT_S = 120;

    /** etcd reserves two files of 64 MB for its log. */
    private static final int DISK_MEBIBYTES = 256;

    private final Map<Integer, LoopDisk> disks = new TreeMap<>();

    Service(final boolean isKept) {
        super(isKept, LIMIT_S);
    }

    /** Gives each node a file system of its own. Called before the first start. */
    final void mountDisks() throws IOException, InterruptedException {
        for (final int node : nodes(NODES)) {
            disks.put(node, new LoopDisk(DISK_MEBIBYTES));
        }
    }

    /** The file system of a node, after {@link #mountDisks}. */
    final LoopDisk disk(final int node) {
        return disks.get(node);
    }

    /** Where a node stores its data. */
    final Path dataDirectory(final int node) {
        return (disks.isEmpty() ? directory() : disk(node).path()).resolve("data-" + node);
    }

    /** A match of iptables for the packets that carry writes to a node, but not for its signs of life. */
    abstract String dataPackets();

    /** The process with the writer of a host. */
    abstract NodeProcess client(int node);

    /** The node to hit in a trial. */
    abstract int victim(int trial) throws InterruptedException;

    /** Waits until each node confirms writes. Leaves all writers off but that of {@code observer}. */
    void awaitWhole(final int observer) throws InterruptedException {
        for (final int node : running()) {
            final NodeProcess client = client(node);
            final int before = client.count(LightWriter.WROTE);
            client.send("WRITER ON");
            // The first may have been under way.
            client.await(LightWriter.WROTE, before + 1, LIMIT_S);
            if (node != observer) {
                client.send("WRITER OFF");
            }
        }
    }

    @Override
    public void close() {
        try {
            // A process that waits for a frozen disk does not end.
            for (final LoopDisk disk : disks.values()) {
                disk.setFrozen(false);
            }
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        super.close();
        disks.values().forEach(LoopDisk::close);
    }
}
