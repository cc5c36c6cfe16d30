/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.transport;

import io.totemic.annotation.InternalApi;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.protocol.HttpCoreContext;

/** A response whose body has yet to be read. To close it closes its connection. */
@InternalApi
public final class ServerReply implements Closeable {
    /** Enough for a batch of which each answer has the largest value. Memory is taken only as bytes arrive. */
    private static final int BODY_BYTES_MAX = 1024 * 1024 * 1024;

    private final ServerConnection connection;
    private final ClassicHttpResponse response;

    ServerReply(final ServerConnection connection, final ClassicHttpResponse response) {
        this.connection = connection;
        this.response = response;
    }

    public int status() {
        return response.getCode();
    }

    /** The value of this field of the head; empty if it is absent. */
    public String field(final String name) {
        final Header field = response.getFirstHeader(name);
        return field == null ? "" : field.getValue();
    }

    /** Whether the connection can take another request, once {@link #bytes} has returned. */
    public boolean keepsConnection() {
        return DefaultConnectionReuseStrategy.INSTANCE.keepAlive(null, response, HttpCoreContext.create());
    }

    /** The whole body. The connection stays open. */
    public byte[] bytes() throws IOException {
        final byte[] body = content().readNBytes(BODY_BYTES_MAX + 1);
        if (body.length > BODY_BYTES_MAX) {
            throw new IOException("the response is too long");
        }
        return body;
    }

    /** A body of any length. To close it closes the connection, where HttpCore would first read all the rest. */
    public InputStream stream() throws IOException {
        return new FilterInputStream(content()) {
            @Override
            public void close() throws IOException {
                connection.close();
            }
        };
    }

    /** The text of a response with status 200. Any other is thrown, with its text. Closes the connection. */
    public String success() throws IOException {
        try (connection) {
            final String text = new String(bytes(), StandardCharsets.UTF_8);
            if (status() != HttpStatus.SC_OK) {
                throw new IOException(text);
            }
            return text;
        }
    }

    private InputStream content() throws IOException {
        return response.getEntity() == null
                ? InputStream.nullInputStream()
                : response.getEntity().getContent();
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
