/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.outages;

import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.NodeProcess;

/** Three servers of one system, each with a {@link LightWriter} on its host. */
abstract class Service extends Cluster {
    static final int NODES = 3;
    static final long LIMIT_S = 120;

    Service(final boolean isKept) {
        super(isKept, LIMIT_S);
    }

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
}
