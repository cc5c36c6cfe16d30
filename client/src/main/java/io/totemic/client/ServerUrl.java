/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a server is.
 *
 * @param host a name or an address, the latter in brackets for IPv6
 */
record ServerUrl(URI uri, String host, int port) {
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;
    private static final int PORT_MAX = 65_535;
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[(::|(0:){7})1]");

    /** {@link URI} finds no host in such a name, but containers often have one. */
    private static final Pattern WITH_UNDERSCORE = Pattern.compile("([\\w.-]*_[\\w.-]*)(?::(\\d{1,5}))?");

    /** Throws {@code IllegalArgumentException} unless a client can use this URL. */
    static ServerUrl of(final String server) {
        final String rule = "the server is \"" + server + "\", must be a URL such as https://host:7627";
        final URI uri;
        try {
            uri = new URI(server.strip().replaceAll("/+$", ""));
        } catch (final URISyntaxException e) {
            throw new IllegalArgumentException(rule, e);
        }
        String host = uri.getHost();
        int port = uri.getPort();
        final Matcher unusual = WITH_UNDERSCORE.matcher(Objects.toString(uri.getRawAuthority(), ""));
        if (host == null && unusual.matches()) {
            host = unusual.group(1);
            port = unusual.group(2) == null ? -1 : Integer.parseInt(unusual.group(2));
        }
        if (host == null
                || port > PORT_MAX
                || uri.getQuery() != null
                || uri.getFragment() != null
                || !Arrays.asList("http", "https").contains(uri.getScheme())) {
            throw new IllegalArgumentException(rule);
        }
        final boolean isSecure = uri.getScheme().equals("https");
        if (!isSecure && !LOOPBACK.matcher(host).matches()) {
            throw new IllegalArgumentException(rule + ": without TLS, anybody on the network could read the token");
        }
        return new ServerUrl(uri, host, port >= 0 ? port : isSecure ? HTTPS_PORT : HTTP_PORT);
    }

    boolean isSecure() {
        return uri.getScheme().equals("https");
    }

    @Override
    public String toString() {
        return uri.toString();
    }
}
