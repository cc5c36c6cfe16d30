/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.config.ClusterConfig;
import io.totemic.config.NodeAddress;
import io.totemic.config.NodeConfig;
import io.totemic.ipc.core.tool.ClusterNames;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.Shown;
import io.totemic.totem.link.LinkState;
import io.totemic.totem.link.LinkStatus;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The addresses of the nodes of the cluster on one link.
 *
 * @param link number of the link
 * @param addresses the address of each node, without nodes whose names cannot be resolved
 */
record ClusterAddresses(int link, SortedMap<NodeId, InetAddress> addresses) {

    ClusterAddresses {
        addresses = Collections.unmodifiableSortedMap(new TreeMap<>(addresses));
    }

    /** Resolves the names of the nodes on the lowest link, which may take long. */
    static ClusterAddresses of(final ClusterConfig config) {
        final TreeMap<NodeId, InetAddress> addresses = new TreeMap<>();
        int link = 0;
        for (final NodeConfig node : config.nodeList().nodes()) {
            link = node.link();
            try {
                addresses.put(node.nodeId(), InetAddress.getByName(NodeAddress.hostOf(node.address())));
            } catch (final UnknownHostException unknown) {
                // The node is reported to clients as one without an address.
            }
        }
        return new ClusterAddresses(link, addresses);
    }

    /** The addresses that the transport has found on a link. */
    static ClusterAddresses on(final int link, final NodeId self, final LinkState state) {
        final TreeMap<NodeId, InetAddress> addresses = new TreeMap<>();
        for (final LinkStatus status : state.links()) {
            if (status.link() == link) {
                status.source().ifPresent(source -> addresses.put(self, source.getAddress()));
                status.target().ifPresent(target -> addresses.put(status.peer(), target.getAddress()));
            }
        }
        return new ClusterAddresses(link, addresses);
    }

    /** The same, corrected by the addresses that the link uses: it goes on resolving names. */
    ClusterAddresses with(final Map<NodeId, InetAddress> current) {
        final TreeMap<NodeId, InetAddress> corrected = new TreeMap<>(addresses);
        corrected.putAll(current);
        return new ClusterAddresses(link, corrected);
    }

    /** The address of a node in numeric form; empty if it has none. */
    String text(final NodeId node) {
        final InetAddress address = addresses.get(node);
        return address == null ? "" : Shown.address(address);
    }

    /** The addresses in numeric form. */
    SortedMap<NodeId, String> texts() {
        final TreeMap<NodeId, String> texts = new TreeMap<>();
        addresses.forEach((node, address) -> texts.put(node, Shown.address(address)));
        return texts;
    }

    /** The names of the nodes for tools. Nodes without a name have their address as written in the nodelist. */
    ClusterNames names(final ClusterConfig config, final NodeId self) {
        final Map<NodeId, String> names = new HashMap<>();
        for (final NodeConfig node : config.nodeList().nodes()) {
            names.put(node.nodeId(), node.name().isEmpty() ? node.address() : node.name());
        }
        return new ClusterNames(self, names, texts());
    }
}
