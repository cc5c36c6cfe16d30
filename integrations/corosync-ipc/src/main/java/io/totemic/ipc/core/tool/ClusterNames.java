/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import io.totemic.protocol.NodeId;
import java.util.Map;

/**
 * What tools call the nodes of a cluster.
 *
 * @param self the node that answers
 * @param names the name of each node in the nodelist, or its address as written there if it has no name
 * @param addresses the numeric address of each node; empty if it is not known
 */
public record ClusterNames(NodeId self, Map<NodeId, String> names, Map<NodeId, String> addresses) {

    public ClusterNames {
        names = Map.copyOf(names);
        addresses = Map.copyOf(addresses);
    }

    /** The name or address of a node; empty if it is not in the nodelist. */
    String name(final NodeId node, final QuorumFormat format) {
        return (format.isNumeric() ? addresses : names).getOrDefault(node, "");
    }
}
