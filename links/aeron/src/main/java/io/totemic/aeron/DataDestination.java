/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import java.net.InetSocketAddress;

/** How data frames reach all peers: {@link MultiDestination} or {@link Multicast}. */
public sealed interface DataDestination {

    /** One datagram for each peer and frame; works on every network. */
    record MultiDestination() implements DataDestination {}

    /**
     * One datagram for each frame, to a multicast group that all nodes join.
     *
     * @param group IPv4 or IPv6 multicast address
     * @param port UDP port of the group, 1..65535; must differ from the node's own port, because the group's socket is
     *     bound to all addresses of the host and shared by its nodes
     * @param ttl time to live of the datagrams, 0..255
     */
    record Multicast(String group, int port, int ttl) implements DataDestination {

        InetSocketAddress address() {
            return new InetSocketAddress(AeronLinkSettings.resolve(group), port);
        }
    }
}
