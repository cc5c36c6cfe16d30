/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The link between the nodes of a cluster, as one of them sees it.
 *
 * @param self the node that answers
 * @param transport the configured {@code totem.transport}
 * @param number number of the link
 * @param addresses the numeric address of each node; empty if it is not known
 * @param members the nodes that are connected with {@code self}, including itself
 * @param mtuBytes length of the longest datagram
 */
public record ClusterLink(
        NodeId self, String transport, int number, SortedMap<NodeId, String> addresses, NodeSet members, int mtuBytes) {

    public ClusterLink {
        addresses = Collections.unmodifiableSortedMap(new TreeMap<>(addresses));
    }

    /** The protocol under the transport, which Corosync knows only for knet. */
    String protocol() {
        return transport.equals("knet") ? "udp" : "";
    }
}
