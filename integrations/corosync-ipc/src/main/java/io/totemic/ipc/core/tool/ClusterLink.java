/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A link between the nodes of a cluster, as one of them sees it.
 *
 * @param self the node that answers
 * @param transport the configured {@code totem.transport}
 * @param number number of the link
 * @param addresses the numeric address of each node; empty if it is not known
 * @param members the nodes that are connected with {@code self}, including itself
 * @param mtuBytes length of the longest datagram to each peer
 */
public record ClusterLink(
        NodeId self,
        String transport,
        int number,
        SortedMap<NodeId, String> addresses,
        NodeSet members,
        Map<NodeId, Integer> mtuBytes) {

    public ClusterLink {
        addresses = Collections.unmodifiableSortedMap(new TreeMap<>(addresses));
        mtuBytes = Map.copyOf(mtuBytes);
    }

    /** The address of a node; empty if it is not known. */
    public String address(final NodeId node) {
        return addresses.getOrDefault(node, "");
    }

    /** Length of the longest datagram to a node; 0 if it is not known. */
    public int mtuBytesTo(final NodeId node) {
        return mtuBytes.getOrDefault(node, 0);
    }

    /** One character for each node: n for this one, else the sum of 1 for enabled and 2 for connected. */
    public String briefStates() {
        final StringBuilder states = new StringBuilder();
        addresses.keySet().forEach(node -> states.append(node.equals(self) ? 'n' : members.contains(node) ? '3' : '1'));
        return states.toString();
    }

    /** The protocol under the transport, which Corosync knows only for knet. */
    String protocol() {
        return transport.equals("knet") ? "udp" : "";
    }
}
