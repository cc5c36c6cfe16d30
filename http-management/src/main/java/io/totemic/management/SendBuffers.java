/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.io.Inet;

/**
 * Gives the listeners of events a small send buffer. Linux would let it grow to megabytes, which hide a listener that
 * does not read for half an hour. Other connections need that growth, or a backup would wait for each acknowledgement.
 * Pekko shows a socket only to its options, so this is one.
 */
final class SendBuffers extends Inet.AbstractSocketOption {

    private static final int OF_LISTENER_BYTES = 16 * 1024;

    private final Map<SocketAddress, Socket> sockets = new HashMap<>();
    private int sweptAtSize;

    @Override
    public synchronized void afterConnect(final Socket socket) {
        if (sockets.size() >= sweptAtSize) {
            sockets.values().removeIf(Socket::isClosed);
            sweptAtSize = 2 * sockets.size() + 1;
        }
        sockets.put(socket.getRemoteSocketAddress(), socket);
    }

    /** Returns the response, after it has adapted the connection to it. */
    HttpResponse adaptTo(final HttpRequest request, final HttpResponse response) {
        if (response.entity().getContentType().mediaType().equals(MediaTypes.TEXT_EVENT_STREAM)) {
            request.getAttribute(AttributeKeys.remoteAddress)
                    .flatMap(remote -> remote.getAddress().map(host -> new InetSocketAddress(host, remote.getPort())))
                    .ifPresent(this::shrink);
        }
        return response;
    }

    private synchronized void shrink(final SocketAddress remote) {
        final Socket socket = sockets.get(remote);
        try {
            if (socket != null) {
                socket.setSendBufferSize(OF_LISTENER_BYTES);
            }
        } catch (final SocketException closed) {
            sockets.remove(remote);
        }
    }
}
