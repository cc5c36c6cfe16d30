/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.annotation.InternalApi;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;

/** Finds room for several nodes on the loopback interface. */
@InternalApi
public final class Loopback {
    /** The only address that every system has there. */
    public static final String FIRST = address(1);

    private Loopback() {}

    /** 127.0.0.1 for node 1, 127.0.0.2 for node 2, and so on. */
    public static String address(final int node) {
        return "127.0.0." + node;
    }

    /** Whether so many nodes can each have their {@link #address} with the same port. On macOS they cannot. */
    public static boolean hasAddressesFor(final int nodes) {
        final List<DatagramChannel> bound = new ArrayList<>();
        try {
            int port = 0;
            for (int node = 1; node <= nodes; node++) {
                final DatagramChannel socket = DatagramChannel.open(StandardProtocolFamily.INET);
                bound.add(socket);
                port = socket.bind(new InetSocketAddress(address(node), port))
                        .socket()
                        .getLocalPort();
            }
            return true;
        } catch (final IOException refused) {
            return false;
        } finally {
            CloseHelper.quietCloseAll(bound);
        }
    }

    /** So many different UDP ports that are free at the moment. */
    public static List<Integer> freePorts(final int count) throws SocketException {
        final List<DatagramSocket> bound = new ArrayList<>();
        try {
            while (bound.size() < count) {
                bound.add(new DatagramSocket(0));
            }
            return bound.stream().map(DatagramSocket::getLocalPort).toList();
        } finally {
            bound.forEach(DatagramSocket::close);
        }
    }
}
