/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import java.io.IOException;
import java.net.BindException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import org.agrona.CloseHelper;

/** The socket that receives the multicast group on one interface. Called only by the loop. */
final class GroupSocket implements AutoCloseable {

    private final DatagramChannel channel;

    /** Joins the group on the interface with the address {@code own}, and lets {@code sender} send to it there. */
    GroupSocket(final DataDestination.Multicast multicast, final InetAddress own, final DatagramChannel sender)
            throws IOException {
        final NetworkInterface network = interfaceOf(own);
        if (network == null) {
            throw new BindException("no interface has the address");
        }
        sender.setOption(StandardSocketOptions.IP_MULTICAST_IF, network);
        sender.setOption(StandardSocketOptions.IP_MULTICAST_TTL, multicast.ttl());
        final InetAddress group = multicast.address().getAddress();
        channel = DatagramChannel.open(
                group instanceof Inet6Address ? StandardProtocolFamily.INET6 : StandardProtocolFamily.INET);
        try {
            // All nodes of a host share the port of the group.
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            channel.bind(new InetSocketAddress(multicast.port()));
            channel.join(group, network);
        } catch (final IOException failure) {
            close();
            throw failure;
        }
    }

    private static NetworkInterface interfaceOf(final InetAddress own) throws IOException {
        final NetworkInterface found = NetworkInterface.getByInetAddress(own);
        // 127.0.0.2 and above are not the address of any interface.
        return found == null && own.isLoopbackAddress()
                ? NetworkInterface.getByInetAddress(InetAddress.getLoopbackAddress())
                : found;
    }

    DatagramChannel channel() {
        return channel;
    }

    @Override
    public void close() {
        CloseHelper.quietClose(channel);
    }
}
