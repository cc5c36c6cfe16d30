/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.transport;

import io.totemic.annotation.InternalApi;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.SSLSocketFactory;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.message.MessageSupport;

/**
 * One connection of a client or a command to a server, for one request at a time. Its methods block until {@link
 * #close}, which is safe from any thread, unless a limit is set.
 *
 * <p>HttpCore speaks HTTP. An application may choose its version, so only what 5.1 has is used.
 */
@InternalApi
public final class ServerConnection implements Closeable {
    private static final Http1Config LIMITS = Http1Config.custom()
            .setMaxLineLength(8 * 1024)
            .setMaxHeaderCount(100)
            .build();

    /** A proxy may send responses such as 103 Early Hints before the real one. */
    private static final int INTERIM_MAX = 16;

    private final ServerUrl url;
    private final Socket tcp = new Socket();
    private final DefaultBHttpClientConnection http = new DefaultBHttpClientConnection(LIMITS);
    private Socket socket;

    public ServerConnection(final ServerUrl url) {
        this.url = url;
    }

    /** {@code limit} is zero for none. */
    public void connect(final InetAddress address, final Duration limit) throws IOException {
        tcp.setTcpNoDelay(true);
        tcp.connect(new InetSocketAddress(address, url.port()), (int) limit.toMillis());
    }

    /** From now on, a read fails after this time without a byte. */
    public void limitSilence(final Duration limit) throws IOException {
        tcp.setSoTimeout((int) limit.toMillis());
    }

    /** Comes after {@link #connect}, also without TLS. */
    public void shakeHands(final SSLSocketFactory tls) throws IOException {
        socket = url.isSecure() ? TlsSocket.over(tcp, tls, url.host(), url.port()) : tcp;
        http.bind(socket);
    }

    /** Whether the server has neither closed this idle connection, nor sent a last word such as 408. */
    public boolean isQuiet() {
        try {
            final int limitMs = tcp.getSoTimeout();
            tcp.setSoTimeout(1);
            try {
                final var _ = socket.getInputStream().read();
                return false;
            } catch (final SocketTimeoutException quiet) {
                tcp.setSoTimeout(limitMs);
                return true;
            }
        } catch (final IOException broken) {
            return false;
        }
    }

    /**
     * Sends a request, and reads the head of its response.
     *
     * @param path what follows the path of the server's URL
     * @param token null for none
     */
    public ServerReply send(
            final String method,
            final String path,
            final String token,
            final Map<String, String> fields,
            final byte[] body)
            throws IOException {
        final ClassicHttpRequest request =
                new BasicClassicHttpRequest(method, null, null, url.uri().getRawPath() + path);
        request.addHeader(HttpHeaders.HOST, url.uri().getRawAuthority());
        for (final Map.Entry<String, String> field : fields.entrySet()) {
            request.addHeader(field.getKey(), field.getValue());
        }
        if (token != null) {
            request.addHeader(HttpHeaders.AUTHORIZATION, "Bearer " + token);
        }
        if (!method.equals("GET")) {
            request.addHeader(HttpHeaders.CONTENT_LENGTH, body.length);
            request.setEntity(new ByteArrayEntity(body, null));
        }
        try {
            http.sendRequestHeader(request);
            http.sendRequestEntity(request);
            http.flush();
            final ClassicHttpResponse response = finalResponse();
            if (MessageSupport.canResponseHaveBody(method, response)) {
                http.receiveResponseEntity(response);
            }
            return new ServerReply(this, response);
        } catch (final HttpException garbled) {
            throw new IOException("it does not speak HTTP: check its port, and whether it needs https://", garbled);
        }
    }

    private ClassicHttpResponse finalResponse() throws IOException, HttpException {
        for (int skipped = 0; skipped <= INTERIM_MAX; skipped++) {
            final ClassicHttpResponse response = http.receiveResponseHeader();
            if (response.getCode() >= HttpStatus.SC_OK) {
                return response;
            }
        }
        throw new IOException("it sends more than " + INTERIM_MAX + " interim responses");
    }

    /** Says no goodbye in TLS, because that could block. */
    @Override
    public void close() throws IOException {
        tcp.close();
    }
}
