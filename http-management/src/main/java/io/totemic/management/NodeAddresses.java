/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.config.ClusterConfig;
import io.totemic.config.NodeAddress;
import io.totemic.config.NodeConfig;
import io.totemic.protocol.NodeId;
import java.util.Objects;

/**
 * Formats the addresses of nodes for JSON: {@code totemic://CLUSTER@RING0_ADDR:PORT}.
 *
 * @param clusterName name of the cluster, which may be empty
 * @param port UDP port of the nodes whose addresses name none
 */
public record NodeAddresses(String clusterName, int port) {

    private static final String SCHEME = "totemic://";

    public NodeAddresses {
        Objects.requireNonNull(clusterName, "clusterName");
    }

    /** For the nodes of that cluster. */
    public static NodeAddresses of(final ClusterConfig config) {
        return new NodeAddresses(config.totem().clusterName(), config.totem().mcastPort());
    }

    String of(final NodeConfig node) {
        final NodeAddress address = NodeAddress.of(node.address());
        return scheme() + ManagementSettings.addressOf(address.host(), address.portOr(port));
    }

    /** For a member that is not in the nodelist of this node, so that its address is unknown. */
    String ofStranger(final NodeId id) {
        return scheme() + "node-" + id + ":" + port;
    }

    /** Pekko takes an address without its scheme too. Only the port tells ours from those of a Pekko Cluster. */
    String withScheme(final String address) {
        return address.startsWith(clusterName + "@") && address.endsWith(":" + port) ? SCHEME + address : address;
    }

    private String scheme() {
        return SCHEME + clusterName + "@";
    }
}
