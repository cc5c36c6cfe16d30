/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.maps;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** One row of the comparison: who calls what, and where. */
record Load(Workload workload, Placement placement, int clients) {

    /** Where the clients are. */
    enum Placement {
        /** On all nodes in turn, the leader last: a single client is on a follower. */
        SPREAD,
        /** All on the leader, which is the best case for Raft. */
        LEADER
    }

    /** The numbers of the clients on a node. */
    List<Integer> clientsOn(final int node, final int leader, final int nodes) {
        return IntStream.range(0, clients)
                .filter(client -> node == (placement == Placement.LEADER ? leader : (leader + client) % nodes + 1))
                .boxed()
                .toList();
    }

    @Override
    public String toString() {
        return (workload + ", " + placement + ", " + clients).toLowerCase(Locale.ROOT);
    }
}
