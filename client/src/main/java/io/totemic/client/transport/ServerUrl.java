/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.transport;

import io.totemic.annotation.InternalApi;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a server is. Its patterns are compiled only when they are needed, because {@code totemic status} must start
 * quickly.
 *
 * @param host a name or an address, the latter in brackets for IPv6
 */
@InternalApi
public record ServerUrl(URI uri, String host, int port) {
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;
    private static final int PORT_MAX = 65_535;
    private static final String LOOPBACK = "localhost|127(\\.\\d{1,3}){3}|\\[(::|(0:){7})1]";

    /** {@link URI} finds no host in a name such as shop_keeper or keeper.1a, but containers often have one. */
    private static final String ODD_NAME = "([\\d.]*+[\\w-][\\w.-]*)(?::(\\d{1,5}))?";

    /** Throws {@code IllegalArgumentException} unless a client, which always sends a token, can use this URL. */
    public static ServerUrl of(final String server) {
        final String rule = "the server is \"" + server + "\", must be a URL such as https://host:7627";
        final ServerUrl url = parse(server.strip(), rule);
        if (!url.isSecure() && !url.host.matches(LOOPBACK)) {
            throw new IllegalArgumentException(rule + ": without TLS, anybody on the network could read the token");
        }
        return url;
    }

    /** What a command has as {@code --node}: HOST:PORT or a URL. Throws {@code IllegalArgumentException}. */
    public static ServerUrl ofNode(final String node) {
        final String rule = "--node is " + node + ", must be HOST:PORT";
        if (node.contains("://")) {
            return parse(node, rule);
        }
        if (node.lastIndexOf(':') <= node.lastIndexOf(']') || node.endsWith(":")) {
            throw new IllegalArgumentException(rule);
        }
        return parse("http://" + node, rule);
    }

    private static ServerUrl parse(final String text, final String rule) {
        final URI uri;
        try {
            uri = new URI(text.endsWith("/") ? text.replaceAll("/+$", "") : text);
        } catch (final URISyntaxException e) {
            throw new IllegalArgumentException(rule, e);
        }
        String host = uri.getHost();
        int port = uri.getPort();
        if (host == null && uri.getRawAuthority() != null) {
            final Matcher odd = Pattern.compile(ODD_NAME).matcher(uri.getRawAuthority());
            if (odd.matches()) {
                host = odd.group(1);
                port = odd.group(2) == null ? -1 : Integer.parseInt(odd.group(2));
            }
        }
        final boolean isSecure = "https".equals(uri.getScheme());
        if (host == null
                || port > PORT_MAX
                || uri.getQuery() != null
                || uri.getFragment() != null
                || !(isSecure || "http".equals(uri.getScheme()))) {
            throw new IllegalArgumentException(rule);
        }
        return new ServerUrl(uri, host, port >= 0 ? port : isSecure ? HTTPS_PORT : HTTP_PORT);
    }

    public boolean isSecure() {
        return uri.getScheme().equals("https");
    }

    @Override
    public String toString() {
        return uri.toString();
    }
}
