/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.http;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** Answers each request with an empty 200: the least that any server would do. */
final class EmptyServer implements AutoCloseable {

    private static final byte[] ANSWER =
            "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

    EmptyServer() throws IOException {
        awaitNext();
    }

    private void awaitNext() {
        new Thread(this::serve, "empty-server").start();
    }

    private void serve() {
        try (Socket socket = server.accept()) {
            awaitNext();
            final InputStream input = new BufferedInputStream(socket.getInputStream());
            while (!server.isClosed()) {
                RequestLoad.head(input);
                socket.getOutputStream().write(ANSWER);
            }
        } catch (final IOException closed) {
            // The client has finished, or the server was closed.
        }
    }

    int port() {
        return server.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
