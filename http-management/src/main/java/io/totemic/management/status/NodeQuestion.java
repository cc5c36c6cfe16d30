/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.status;

import io.totemic.client.transport.ServerConnection;
import io.totemic.client.transport.ServerReply;
import io.totemic.client.transport.ServerUrl;
import io.totemic.client.transport.TlsSocket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;

/** One request of a command to a node, on a connection of the Java client. */
public final class NodeQuestion {

    /** The default address of a node. */
    public static final String DEFAULT_NODE = "127.0.0.1:7626";

    /** How long a node may take to connect, and for a usual answer. */
    public static final Duration PATIENCE = Duration.ofSeconds(5);

    private final ServerConnection connection;
    private final String token;

    private NodeQuestion(final ServerConnection connection, final String token) {
        this.connection = connection;
        this.token = token;
    }

    /** Whether this is {@code HOST:PORT} or a URL. */
    public static boolean isAddress(final String node) {
        try {
            final var _ = ServerUrl.ofNode(node);
            return true;
        } catch (final IllegalArgumentException other) {
            return false;
        }
    }

    /** Sends {@code GET path} without a token, and waits for the response for some seconds. */
    public static ServerReply ask(final String node, final String path) throws IOException {
        return to(node, null, null, PATIENCE).send("GET", path, PATIENCE);
    }

    /**
     * Connects to the first address of the node that takes a connection. Nothing is sent yet.
     *
     * @param tls null to trust what the JVM trusts
     * @param token null for none
     * @throws java.net.ConnectException if nobody listens there
     */
    public static NodeQuestion to(
            final String node, final SSLSocketFactory tls, final String token, final Duration patience)
            throws IOException {
        final ServerUrl url;
        final InetAddress[] addresses;
        try {
            url = ServerUrl.ofNode(node);
            addresses = InetAddress.getAllByName(url.host());
        } catch (final IllegalArgumentException mistake) {
            throw new IOException(mistake.getMessage(), mistake);
        } catch (final UnknownHostException unknown) {
            throw new IOException("its name cannot be resolved", unknown);
        }
        for (int next = 0; ; next++) {
            if (token != null && !url.isSecure() && !addresses[next].isLoopbackAddress()) {
                throw new IOException(
                        "the token is not sent in the clear: use a loopback address, or https://HOST:PORT");
            }
            final ServerConnection connection = new ServerConnection(url);
            try {
                connection.connect(addresses[next], patience);
                connection.limitSilence(patience);
                connection.shakeHands(tls == null && url.isSecure() ? TlsSocket.factory(null) : tls);
                return new NodeQuestion(connection, token);
            } catch (final IOException failure) {
                connection.close();
                final Optional<String> refusal = TlsSocket.refusalIn(failure);
                if (next == addresses.length - 1) {
                    throw refusal.isPresent() ? new IOException(refusal.get(), failure) : failure;
                }
            }
        }
    }

    /** Sends the request, which has no body. The node may be silent for {@code patience} at a time. */
    public ServerReply send(final String method, final String path, final Duration patience) throws IOException {
        try {
            connection.limitSilence(patience);
            return connection.send(method, path, token, Map.of("Connection", "close"), new byte[0]);
        } catch (final IOException failure) {
            connection.close();
            throw failure;
        }
    }
}
