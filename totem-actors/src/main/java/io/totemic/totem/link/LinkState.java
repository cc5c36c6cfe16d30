/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link;

import io.totemic.protocol.NodeId;
import java.net.InetAddress;
import java.util.Map;

/**
 * Where the nodes are, as far as a link knows.
 *
 * @param addresses of the nodes whose names have been resolved, this one included
 * @param problem why this node does not have its port; empty if it has
 */
public record LinkState(Map<NodeId, InetAddress> addresses, String problem) {
    public LinkState {
        addresses = Map.copyOf(addresses);
    }
}
