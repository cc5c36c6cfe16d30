/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.client.Coordinator;
import io.totemic.embedded.NodeCoordinator;
import io.totemic.protocol.NodeId;
import io.totemic.simulation.DrivenRun;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The coordinators of the running nodes. Once a test has used one, each node but the keepers has its own, because each
 * embedded node opens the table of locks, and begins to keep the states of the cluster, when it starts.
 */
final class Coordinators {

    private final DrivenRun run;
    private final Map<NodeId, Coordinator> byNode = new TreeMap<>();
    private final Set<NodeId> keepers = new TreeSet<>();
    private boolean areUsed;

    Coordinators(final DrivenRun run) {
        this.run = run;
    }

    void onKeeper(final NodeId node) {
        keepers.add(node);
    }

    void onStarted(final NodeId node) {
        byNode.remove(node);
        if (areUsed && !keepers.contains(node)) {
            open(node);
        }
    }

    Coordinator of(final NodeId node, final Iterable<NodeId> up) {
        if (!areUsed) {
            areUsed = true;
            up.forEach(this::onStarted);
        }
        return open(node);
    }

    private Coordinator open(final NodeId node) {
        return byNode.computeIfAbsent(node, id -> run.within(id, () -> NodeCoordinator.of(run.totemic(id))));
    }
}
