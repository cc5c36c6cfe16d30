/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.config.ClusterConfig;
import io.totemic.config.NodeAddress;
import io.totemic.config.NodeConfig;
import java.util.List;
import java.util.TreeSet;

/**
 * What the routes know of the configuration.
 *
 * @param names host names of the nodes
 * @param keys the configuration map of the node
 */
record ServedCluster(NodeAddresses addresses, List<String> names, KeyMap keys) {

    static ServedCluster of(final ClusterConfig config, final KeyMap keys) {
        final TreeSet<String> names = new TreeSet<>();
        for (final NodeConfig node : config.nodeList().nodes()) {
            names.add(node.name());
            node.ringAddresses().forEach(address -> names.add(NodeAddress.hostOf(address)));
        }
        names.remove("");
        return new ServedCluster(NodeAddresses.of(config), List.copyOf(names), keys);
    }

    String name() {
        return addresses.clusterName();
    }
}
