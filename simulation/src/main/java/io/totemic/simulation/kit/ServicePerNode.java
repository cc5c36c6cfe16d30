/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.protocol.NodeId;
import java.util.Map;
import java.util.TreeMap;

/**
 * One object on each running node, created again whenever its node starts; see {@link SimulatedCluster#openOnEach}.
 *
 * @param <T> the class of the application
 */
public final class ServicePerNode<T> {

    private final SimulatedCluster cluster;
    private final Map<NodeId, T> current = new TreeMap<>();

    ServicePerNode(final SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    void opened(final NodeId node, final T service) {
        current.put(node, service);
    }

    /** The service on this node. Fails the test if the node is down. */
    public T on(final int node) {
        if (!cluster.view(node).isUp()) {
            throw cluster.failure("there is no service on node " + node + ", which is down", null);
        }
        return current.get(NodeId.of(node));
    }
}
