/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.client.transport.ServerConnection;
import io.totemic.client.transport.ServerReply;
import io.totemic.client.transport.ServerUrl;
import io.totemic.client.transport.Transport;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocketFactory;

/**
 * A connection that serves one batch after another, and what is known of it. Its methods block without a deadline of
 * their own: the timer of the exchange ends them by {@link #close}, which is safe from any thread.
 */
final class PooledConnection implements AutoCloseable {
    /** A node that needs room closes connections that were quiet for a second. */
    private static final long TRUSTED_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final String TYPE = "Content-Type";
    private static final String JSON = "application/json";

    private final ServerConnection connection;
    private long usedAtNs;
    private long reached;
    private volatile long missed;

    /** A response that was read to its end. */
    record Reply(int status, byte[] body, boolean keepsConnection) {}

    PooledConnection(final ServerUrl url) {
        connection = new ServerConnection(url);
    }

    void connect(final InetAddress address, final Duration limit) throws IOException {
        connection.connect(address, limit);
    }

    void shakeHands(final SSLSocketFactory tls) throws IOException {
        connection.shakeHands(tls);
        usedAtNs = System.nanoTime();
    }

    /** Whether the server still has this connection. A write on a closed one would end as unknown. */
    boolean isUsable() {
        return System.nanoTime() - usedAtNs < TRUSTED_NS || connection.isQuiet();
    }

    boolean hasRestedFor(final Duration time) {
        return System.nanoTime() - usedAtNs >= time.toNanos();
    }

    /** The node that has last taken a request which was meant for it alone; 0 for none. */
    long reached() {
        return reached;
    }

    void onReached(final long node) {
        reached = node;
    }

    /** Whether this connection is known to lead to another node than this one; never for 0, which means any node. */
    boolean misses(final long node) {
        return node != 0 && missed == node;
    }

    void onMissed(final long node) {
        missed = node;
    }

    /** Any other than {@code node} refuses the request, unless that is 0. */
    Reply post(final String path, final String token, final long node, final byte[] json) throws IOException {
        final Map<String, String> fields =
                node == 0 ? Map.of(TYPE, JSON) : Map.of(TYPE, JSON, Transport.NODE_HEADER, Long.toString(node));
        final ServerReply head = connection.send("POST", path, token, fields, json);
        final Reply reply = new Reply(head.status(), head.bytes(), head.keepsConnection());
        usedAtNs = System.nanoTime();
        return reply;
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (final IOException e) {
            Loop.LOG.debug("A connection has not closed in order", e);
        }
    }
}
