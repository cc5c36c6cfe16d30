/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.clients;

import java.io.IOException;
import java.util.List;

/** A system, and how its clients use it. */
enum Setup {
    TOTEMIC("Totemic"),
    ETCD_LEADER("etcd, at the leader, lock service"),
    ETCD_TRANSACTION("etcd, at the leader, lock by transaction"),
    ETCD_SPREAD("etcd, at all servers, lock service");

    final String label;

    Setup(final String label) {
        this.label = label;
    }

    /** The servers to which clients should connect now. */
    List<String> choose(final List<String> servers) throws IOException, InterruptedException {
        return this == TOTEMIC || this == ETCD_SPREAD ? servers : List.of(JetcdClient.leaderOf(servers));
    }

    MeasuredClient connect(final List<String> servers) throws IOException {
        return this == TOTEMIC ? new KeeperClient(servers) : new JetcdClient(servers, this != ETCD_TRANSACTION);
    }
}
