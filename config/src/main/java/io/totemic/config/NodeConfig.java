/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import io.totemic.protocol.NodeId;
import java.util.List;
import java.util.Objects;

/**
 * One configured node.
 *
 * <p>Source: corosync.conf(5), nodelist.node.
 *
 * @param nodeId unique id of the node
 * @param name host name of the node; empty if not set
 * @param ringAddresses unresolved IP addresses or host names, indexed by link: the first is ring0_addr. An empty string
 *     for a link without an address. An address may end with a port, as in {@code 127.0.0.1:5406}
 * @param link the lowest link that is used; it has an address
 * @param quorumVotes votes of the node, at least 0
 */
public record NodeConfig(NodeId nodeId, String name, List<String> ringAddresses, int link, int quorumVotes) {

    public NodeConfig {
        Objects.requireNonNull(nodeId, "nodeId");
        Objects.requireNonNull(name, "name");
        ringAddresses = List.copyOf(ringAddresses);
        if (link < 0 || link >= ringAddresses.size() || ringAddresses.get(link).isEmpty()) {
            throw new IllegalArgumentException(
                    "ring" + link + "_addr of node " + nodeId + " is not set, must be an address");
        }
        if (quorumVotes < 0) {
            throw new IllegalArgumentException("quorum_votes is " + quorumVotes + ", must be at least 0");
        }
    }

    /** The address on the lowest link that is used. */
    public String address() {
        return ringAddresses.get(link);
    }

    /** The address on a link; empty if the node has none there. */
    public String addressOn(final int number) {
        return number < ringAddresses.size() ? ringAddresses.get(number) : "";
    }
}
