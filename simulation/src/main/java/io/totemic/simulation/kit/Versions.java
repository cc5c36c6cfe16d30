/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.protocol.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Which version of the user's code each node runs, and with which it will start. At first that is the old one. */
final class Versions {

    private final SimulatedCluster cluster;
    private final Set<NodeId> installed = new HashSet<>();
    private final Set<NodeId> running = new HashSet<>();
    private boolean areTwo;

    Versions(final SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    void onStarted(final NodeId node) {
        if (installed.contains(node)) {
            running.add(node);
        } else {
            running.remove(node);
        }
    }

    /** Code that asks this has two versions. */
    boolean isNewOn(final NodeId node) {
        areTwo = true;
        return running.contains(node);
    }

    /** The nodes that a rolling deploy would have to restart. */
    List<NodeId> outdated() {
        return cluster.all().asList().stream()
                .filter(node -> areTwo && !installed.contains(node))
                .toList();
    }

    void install(final NodeId node, final boolean isNew) {
        cluster.noteFault(null, FaultCalls.call(isNew ? "deploy" : "rollBack", node.value()));
        if (isNew) {
            installed.add(node);
        } else {
            installed.remove(node);
        }
        if (cluster.up().contains(node)) {
            cluster.leave(node.value());
        }
        cluster.start(node.value());
    }
}
