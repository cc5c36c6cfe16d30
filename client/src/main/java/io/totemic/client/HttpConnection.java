/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.client.transport.HttpReply;
import io.totemic.client.transport.TlsSocket;
import io.totemic.client.transport.Transport;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocketFactory;

/**
 * One connection to a server, for one request at a time. Its methods block without a deadline of their own: the timer
 * of the exchange ends them by {@link #close}, which is safe from any thread.
 */
final class HttpConnection implements AutoCloseable {
    /** A node that needs room closes connections that were quiet for a second. */
    private static final long TRUSTED_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final ServerUrl url;
    private final Socket tcp = new Socket();
    private InputStream in;
    private OutputStream out;
    private long usedAtNs;
    private long reached;
    private volatile long missed;

    HttpConnection(final ServerUrl url) {
        this.url = url;
    }

    /** {@code limit} is zero for none. */
    void connect(final InetAddress address, final Duration limit) throws IOException {
        tcp.setTcpNoDelay(true);
        tcp.connect(new InetSocketAddress(address, url.port()), (int) limit.toMillis());
    }

    /** Comes after {@link #connect}, also without TLS. */
    void shakeHands(final SSLSocketFactory tls) throws IOException {
        final Socket socket = url.isSecure() ? TlsSocket.over(tcp, tls, url.host(), url.port()) : tcp;
        in = new BufferedInputStream(socket.getInputStream());
        out = new BufferedOutputStream(socket.getOutputStream());
        usedAtNs = System.nanoTime();
    }

    /** Whether the server still has this connection. A write on a closed one would end as unknown. */
    boolean isUsable() {
        if (System.nanoTime() - usedAtNs < TRUSTED_NS) {
            return true;
        }
        try {
            tcp.setSoTimeout(1);
            try {
                final var _ = in.read();
                return false;
            } catch (final SocketTimeoutException quiet) {
                tcp.setSoTimeout(0);
                return true;
            }
        } catch (final IOException broken) {
            return false;
        }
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
    HttpReply post(final String path, final String token, final long node, final byte[] json) throws IOException {
        final String head = "POST " + url.uri().getRawPath() + path + " HTTP/1.1\r\nHost: "
                + url.uri().getRawAuthority()
                + (node == 0 ? "" : "\r\n" + Transport.NODE_HEADER + ": " + node)
                + "\r\nAuthorization: Bearer " + token + "\r\nContent-Type: application/json\r\nContent-Length: "
                + json.length + "\r\n\r\n";
        out.write(head.getBytes(StandardCharsets.UTF_8));
        out.write(json);
        out.flush();
        final HttpReply reply = HttpReply.read(in);
        usedAtNs = System.nanoTime();
        return reply;
    }

    /** Says no goodbye in TLS, because that could block. */
    @Override
    public void close() {
        try {
            tcp.close();
        } catch (final IOException e) {
            Loop.LOG.debug("A connection to {} has not closed in order", url, e);
        }
    }
}
