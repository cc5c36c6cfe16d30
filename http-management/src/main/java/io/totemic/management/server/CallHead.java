/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.server;

import io.totemic.clientprotocol.Limits;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.pekko.util.ByteString;

/**
 * The head of a client's call in its usual form: a {@code POST} of HTTP/1.1 below a prefix, with a length and
 * plain headers. This is no parser for HTTP: whatever it is not sure of, valid or not, is left to that of Pekko.
 */
sealed interface CallHead {
    /** Longer heads are left to Pekko. */
    int BYTES_MAX = 2 * 1024;

    /** A name or an address, and perhaps a port. */
    Pattern HOST = Pattern.compile("([\\w.-]+|\\[[\\p{XDigit}:.]+])(:[0-9]{1,5})?");

    /** What {@link #of} answers when it has no usual head. */
    enum Unusual implements CallHead {
        /** More bytes will tell. */
        INCOMPLETE,
        OTHER
    }

    /**
     * A whole head.
     *
     * @param target the path with the query
     * @param headers by their names in lower case
     * @param headBytes the body begins after so many bytes
     */
    record Usual(String target, Map<String, String> headers, int headBytes, int bodyBytes) implements CallHead {
        /** Whether the client wants the connection to be closed after the response. */
        boolean isLast() {
            return "close".equalsIgnoreCase(headers.get("connection"));
        }
    }

    /** Some clients send an empty line after a body. Source: RFC 9112, section 2.2. */
    static ByteString withoutEmptyLines(final ByteString bytes) {
        int at = 0;
        while (at + 1 < bytes.size() && bytes.apply(at) == '\r' && bytes.apply(at + 1) == '\n') {
            at += 2;
        }
        return bytes.drop(at);
    }

    /** Reads the beginning of a request. */
    static CallHead of(final ByteString bytes, final String prefix) {
        final String begin = "POST " + prefix;
        final String text = bytes.take(BYTES_MAX).decodeString(StandardCharsets.ISO_8859_1);
        if (text.equals("\r")) {
            return Unusual.INCOMPLETE;
        }
        if (!text.regionMatches(0, begin, 0, Math.min(begin.length(), text.length()))) {
            return Unusual.OTHER;
        }
        final Map<String, String> headers = new HashMap<>();
        String target = null;
        int at = 0;
        for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', at)) {
            if (text.charAt(end - 1) != '\r') {
                return Unusual.OTHER;
            }
            final String line = text.substring(at, end - 1);
            at = end + 1;
            if (line.isEmpty()) {
                return whole(target, headers, at);
            }
            if (target == null) {
                target = targetOf(line);
                if (target == null) {
                    return Unusual.OTHER;
                }
            } else if (!tryToAdd(line, headers)) {
                return Unusual.OTHER;
            }
        }
        return text.length() < BYTES_MAX ? Unusual.INCOMPLETE : Unusual.OTHER;
    }

    /** Null unless the line is usual. */
    private static String targetOf(final String line) {
        final String version = " HTTP/1.1";
        if (!line.endsWith(version)) {
            return null;
        }
        final String target = line.substring("POST ".length(), line.length() - version.length());
        return hasOnly(target, "/?=&-") ? target : null;
    }

    private static boolean tryToAdd(final String line, final Map<String, String> headers) {
        final int colon = line.indexOf(':');
        for (int i = colon + 1; i < line.length(); i++) {
            if (line.charAt(i) < ' ' || line.charAt(i) > '~') {
                return false;
            }
        }
        final String name = line.substring(0, Math.max(0, colon));
        return hasOnly(name, "-")
                && headers.put(
                                name.toLowerCase(Locale.ROOT),
                                line.substring(colon + 1).strip())
                        == null;
    }

    /** Whether the text has letters and digits of ASCII, these other characters, and nothing else. */
    private static boolean hasOnly(final String text, final String others) {
        for (int i = 0; i < text.length(); i++) {
            final char each = text.charAt(i);
            if (each > '~' || (!Character.isLetterOrDigit(each) && others.indexOf(each) < 0)) {
                return false;
            }
        }
        return !text.isEmpty();
    }

    private static CallHead whole(final String target, final Map<String, String> headers, final int headBytes) {
        final String connection = headers.getOrDefault("connection", "close");
        final int bodyBytes = lengthOf(headers.getOrDefault("content-length", ""));
        final boolean isUsual = bodyBytes >= 0
                && HOST.matcher(headers.getOrDefault("host", "")).matches()
                && (connection.equalsIgnoreCase("close") || connection.equalsIgnoreCase("keep-alive"))
                && !headers.containsKey("transfer-encoding")
                && !headers.containsKey("expect")
                && !headers.containsKey("upgrade");
        return isUsual ? new Usual(target, headers, headBytes, bodyBytes) : Unusual.OTHER;
    }

    /** Negative unless the digits give a length that a body may have. */
    private static int lengthOf(final String digits) {
        int length = digits.isEmpty() ? -1 : 0;
        for (int i = 0; i < digits.length() && length >= 0; i++) {
            final char digit = digits.charAt(i);
            length = 10 * length + (digit - '0');
            length = digit < '0' || digit > '9' || length > Limits.BODY_BYTES_MAX ? -1 : length;
        }
        return length;
    }
}
