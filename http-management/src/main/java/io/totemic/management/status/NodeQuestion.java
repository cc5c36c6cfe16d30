/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.status;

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
    private static final String END_OF_HEADERS = "\r\n\r\n";
    private static final String SUCCESS = " 200 ";

    private NodeQuestion() {}

    /**
     * A response.
     *
     * @param isSuccess whether its status is 200
     * @param headers its headers, with the status line
     */
    public record Answer(boolean isSuccess, String headers, String body) {

        /**
         * The body of a successful response.
         *
         * @throws IOException with the body of any other response
         */
        public String success() throws IOException {
            if (!isSuccess) {
                throw new IOException(body);
            }
            return body;
        }

        /** The code in the status line. */
        public String status() {
            final String[] words = headers.split("\\s", 3);
            return words.length > 1 ? words[1] : "";
        }

        /** The value of a header; empty if there is none. */
        String header(final String name) {
            final int begin = headers.indexOf(name);
            if (begin < 0) {
                return "";
            }
            final int end = headers.indexOf('\r', begin);
            return headers.substring(begin + name.length() + 1, end < 0 ? headers.length() : end)
                    .strip();
        }
    }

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
    public static Answer ask(final String node, final String path) throws IOException {
        return ask(new Socket(), node, path);
    }

    /** Like the other method, with a socket that is not connected yet, and is closed afterwards. */
    public static Answer ask(final Socket socket, final String node, final String path) throws IOException {
        try (socket) {
            socket.setSoTimeout(TIMEOUT_MS);
            socket.connect(new InetSocketAddress(node.substring(0, node.lastIndexOf(':')), port(node)), TIMEOUT_MS);
            // With HTTP 1.0 the node closes the connection after its response and sends it in one piece.
            final String request = "GET " + path + " HTTP/1.0\r\nHost: " + node + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            final String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            final int end = response.indexOf(END_OF_HEADERS);
            if (end < 0) {
                throw new IOException("it does not speak HTTP");
            }
            return new Answer(
                    response.startsWith(SUCCESS, response.indexOf(' ')),
                    response.substring(0, end),
                    response.substring(end + END_OF_HEADERS.length()));
        }
    }
}
