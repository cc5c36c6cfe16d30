/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.transport;

import io.totemic.annotation.InternalApi;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** A response of HTTP/1.1 with its fields in lower case. Source: RFC 9112, sections 4 to 7. */
@InternalApi
public record HttpReply(int status, Map<String, String> fields, byte[] body, boolean isLastOnConnection) {
    private static final int LINE_BYTES_MAX = 8 * 1024;
    private static final int FIELDS_MAX = 100;

    /** Enough for a batch of which each answer has the largest value. Memory is taken only as bytes arrive. */
    private static final int BODY_BYTES_MAX = 1024 * 1024 * 1024;

    private static final int FIRST_STATUS = 100;
    private static final int FIRST_FINAL_STATUS = 200;

    /** A proxy may send responses such as 103 Early Hints before the real one. */
    private static final int INTERIM_MAX = 16;

    public String text() {
        return new String(body, StandardCharsets.UTF_8);
    }

    /** The text of a response with status 200. Any other is thrown, with its text as the message. */
    public String success() throws IOException {
        if (status != FIRST_FINAL_STATUS) {
            throw new IOException(text());
        }
        return text();
    }

    public static HttpReply read(final InputStream in) throws IOException {
        for (int skipped = 0; skipped <= INTERIM_MAX; skipped++) {
            final String[] first = line(in).split(" ", 3);
            final int status = first.length > 1 && first[0].startsWith("HTTP/1.") ? number(first[1], 10) : 0;
            if (status < FIRST_STATUS) {
                throw new IOException("it does not speak HTTP: check its port, and whether it needs https://");
            }
            final Map<String, String> fields = fields(in);
            if (status >= FIRST_FINAL_STATUS) {
                return withBody(first[0], status, fields, in);
            }
        }
        throw new IOException("it sends more than " + INTERIM_MAX + " interim responses");
    }

    private static HttpReply withBody(
            final String version, final int status, final Map<String, String> fields, final InputStream in)
            throws IOException {
        final boolean isLast = !version.equals("HTTP/1.1")
                || fields.getOrDefault("connection", "").contains("close");
        if (fields.containsKey("transfer-encoding")) {
            return new HttpReply(status, fields, chunks(in), isLast);
        }
        return fields.containsKey("content-length")
                ? new HttpReply(status, fields, exactly(in, number(fields.get("content-length"), 10)), isLast)
                : new HttpReply(status, fields, in.readNBytes(BODY_BYTES_MAX), true);
    }

    private static Map<String, String> fields(final InputStream in) throws IOException {
        final Map<String, String> fields = new HashMap<>();
        for (int count = 0; count < FIELDS_MAX; count++) {
            final String line = line(in).toLowerCase(Locale.ROOT);
            if (line.isEmpty()) {
                return fields;
            }
            final String[] field = line.split(":", 2);
            fields.put(field[0], field[field.length - 1].strip());
        }
        throw new IOException("the response has more than " + FIELDS_MAX + " fields");
    }

    /** A node sends no chunks, but a proxy may. */
    private static byte[] chunks(final InputStream in) throws IOException {
        final ByteArrayOutputStream body = new ByteArrayOutputStream();
        while (true) {
            final int length = number(line(in).split(";", 2)[0], 16);
            if (length == 0) {
                fields(in);
                return body.toByteArray();
            }
            if (length > BODY_BYTES_MAX - body.size()) {
                throw new IOException("the response is too long");
            }
            body.writeBytes(exactly(in, length));
            line(in);
        }
    }

    private static byte[] exactly(final InputStream in, final int length) throws IOException {
        final byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException("the response ends early");
        }
        return bytes;
    }

    private static int number(final String text, final int radix) throws IOException {
        try {
            return Objects.checkIndex(Integer.parseInt(text.strip(), radix), BODY_BYTES_MAX);
        } catch (final NumberFormatException | IndexOutOfBoundsException e) {
            throw new IOException("the response has an invalid number", e);
        }
    }

    private static String line(final InputStream in) throws IOException {
        final StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the server has closed the connection");
            }
            if (line.append((char) next).length() > LINE_BYTES_MAX) {
                throw new IOException("a line of the response is too long");
            }
        }
        return line.toString().strip();
    }
}
