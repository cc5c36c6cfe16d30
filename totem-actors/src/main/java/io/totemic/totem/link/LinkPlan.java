/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link;

import io.totemic.config.LinkConfig;
import io.totemic.config.LinksConfig;
import io.totemic.config.NodeConfig;
import io.totemic.protocol.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The links of a cluster, and where each node of the nodelist is on them. */
public record LinkPlan(LinksConfig links, SortedMap<NodeId, LinkAddresses> nodes) {
    public LinkPlan {
        nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
    }

    /** The plan for a nodelist. */
    public static LinkPlan of(final LinksConfig links, final List<NodeConfig> nodelist) {
        final SortedMap<NodeId, LinkAddresses> nodes = new TreeMap<>();
        nodelist.forEach(node -> nodes.put(node.nodeId(), new LinkAddresses(node.ringAddresses())));
        return new LinkPlan(links, nodes);
    }

    /** Link 0 alone. */
    public static LinkPlan of(final int port, final SortedMap<NodeId, String> addresses) {
        final SortedMap<NodeId, LinkAddresses> nodes = new TreeMap<>();
        addresses.forEach((node, address) -> nodes.put(node, LinkAddresses.of(0, address)));
        return new LinkPlan(LinksConfig.of(0, port), nodes);
    }

    /** The lowest link. */
    public LinkConfig first() {
        return links.all().get(0);
    }

    /** The address of every node on a link; empty where it has none. */
    public SortedMap<NodeId, String> addressesOn(final int link) {
        final SortedMap<NodeId, String> addresses = new TreeMap<>();
        nodes.forEach((node, all) -> addresses.put(node, all.on(link)));
        return addresses;
    }
}
