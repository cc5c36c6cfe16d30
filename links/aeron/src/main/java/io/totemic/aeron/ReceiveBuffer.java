/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketException;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.NetworkChannel;

/** The kernel's buffer for datagrams that a node has not read yet. */
public final class ReceiveBuffer {

    private static final int ALWAYS_GRANTED_BYTES = 64 * 1024;

    private ReceiveBuffer() {}

    /**
     * Size in bytes that a socket gets on this host if it asks for {@code wantedBytes}: less if
     * {@code net.core.rmem_max} is smaller.
     */
    public static int grantedBytes(final int wantedBytes) {
        try (DatagramChannel probe = DatagramChannel.open()) {
            return set(probe, wantedBytes);
        } catch (final IOException failure) {
            throw new UncheckedIOException("cannot open a UDP socket", failure);
        }
    }

    static int set(final DatagramChannel socket, final int wantedBytes) throws IOException {
        if (!LinuxSocketOptions.forceReceiveBufferBytes(socket, wantedBytes)) {
            askFor(socket, StandardSocketOptions.SO_RCVBUF, wantedBytes);
        }
        return socket.getOption(StandardSocketOptions.SO_RCVBUF);
    }

    /** Linux grants what it can, whereas macOS refuses a size above its limit. */
    static void askFor(final NetworkChannel socket, final SocketOption<Integer> buffer, final int wantedBytes)
            throws IOException {
        for (int bytes = wantedBytes; ; bytes /= 2) {
            try {
                socket.setOption(buffer, bytes);
                return;
            } catch (final SocketException refused) {
                if (bytes <= ALWAYS_GRANTED_BYTES) {
                    throw refused;
                }
            }
        }
    }
}
