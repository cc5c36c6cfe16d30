/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;

/** How data frames reach all peers: {@link MultiDestination} or {@link Multicast}. */
public sealed interface DataDestination {

    /** One datagram for each peer and frame; works on every network. */
    record MultiDestination() implements DataDestination {}

    /**
     * One datagram for each frame, to a multicast group that all nodes join.
     *
     * @param group IPv4 or IPv6 multicast address with an odd last octet; Aeron uses the next, even address for control
     * @param port UDP port of the group, 1..65535; must differ from the node's own port, because the group's socket is
     *     bound to all addresses of the host and shared by its nodes
     */
    record Multicast(String group, int port) implements DataDestination {

        InetSocketAddress dataAddress() {
            return new InetSocketAddress(AeronLinkSettings.resolve(group), port);
        }

        /** Where receivers of older builds send their reports. */
        InetSocketAddress controlAddress() {
            final byte[] address = AeronLinkSettings.resolve(group).getAddress();
            address[address.length - 1]++;
            try {
                return new InetSocketAddress(InetAddress.getByAddress(address), port);
            } catch (final UnknownHostException impossible) {
                throw new IllegalStateException(impossible);
            }
        }
    }
}
