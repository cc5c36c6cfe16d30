/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentLengthStrategy;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.impl.DefaultContentLengthStrategy;
import org.apache.hc.core5.http.impl.io.ChunkedInputStream;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParser;
import org.apache.hc.core5.http.impl.io.SessionInputBufferImpl;

/** The response to a request that a test has written by hand, with its fields in lower case. */
public record HttpReply(int status, Map<String, String> fields, String text) {

    /** Takes no byte of the next response. */
    public static HttpReply read(final InputStream in) throws IOException {
        final SessionInputBufferImpl buffer = new SessionInputBufferImpl(1);
        try {
            final ClassicHttpResponse head = new DefaultHttpResponseParser().parse(buffer, in);
            if (head == null) {
                throw new EOFException("the server has closed the connection");
            }
            if (head.getCode() < 200) {
                return read(in);
            }
            final Map<String, String> fields = new HashMap<>();
            for (final Header each : head.getHeaders()) {
                fields.put(
                        each.getName().toLowerCase(Locale.ROOT), each.getValue().toLowerCase(Locale.ROOT));
            }
            final long length = DefaultContentLengthStrategy.INSTANCE.determineLength(head);
            final byte[] body = length == ContentLengthStrategy.CHUNKED
                    ? new ChunkedInputStream(buffer, in).readAllBytes()
                    : in.readNBytes(length < 0 ? Integer.MAX_VALUE : (int) length);
            return new HttpReply(head.getCode(), fields, new String(body, StandardCharsets.UTF_8));
        } catch (final HttpException garbled) {
            throw new IOException(garbled);
        }
    }
}
