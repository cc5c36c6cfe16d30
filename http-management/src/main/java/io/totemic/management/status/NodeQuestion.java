/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.status;

import io.totemic.client.transport.HttpReply;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/**
 * A question to a node over HTTP. It needs few classes, whereas the HTTP client of the JDK would take longer to load
 * than everything else that a command does.
 */
public final class NodeQuestion {

    /** The default address of a node. */
    public static final String DEFAULT_NODE = "127.0.0.1:7626";

    private static final int TIMEOUT_MS = 5_000;
    private static final int PORT_MAX = 65_535;

    private NodeQuestion() {}

    /** Whether this is {@code HOST:PORT}. */
    public static boolean isAddress(final String node) {
        return node.lastIndexOf(':') > 0 && port(node) >= 0;
    }

    private static int port(final String node) {
        try {
            final int port = Integer.parseInt(node.substring(node.lastIndexOf(':') + 1));
            return port > PORT_MAX ? -1 : port;
        } catch (final NumberFormatException notANumber) {
            return -1;
        }
    }

    /**
     * Sends {@code GET path} to a node, and waits for the response for some seconds.
     *
     * @throws java.net.ConnectException if nobody listens there
     * @throws IOException if there is no answer
     */
    public static HttpReply ask(final String node, final String path) throws IOException {
        return ask(new Socket(), node, path);
    }

    /** Like the other method, with a socket that is not connected yet, and is closed afterwards. */
    public static HttpReply ask(final Socket socket, final String node, final String path) throws IOException {
        return ask(socket, node, path, null);
    }

    /** The same with a token, or with null. */
    static HttpReply ask(final Socket socket, final String node, final String path, final String token)
            throws IOException {
        try (socket) {
            socket.setSoTimeout(TIMEOUT_MS);
            socket.connect(new InetSocketAddress(node.substring(0, node.lastIndexOf(':')), port(node)), TIMEOUT_MS);
            // With HTTP 1.0 the node closes the connection after its response and sends it in one piece.
            final String request = "GET " + path + " HTTP/1.0\r\nHost: " + node
                    + (token == null ? "" : "\r\nAuthorization: Bearer " + token) + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return HttpReply.read(new BufferedInputStream(socket.getInputStream()));
        }
    }
}
