/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/**
 * Keeps pages of other origins from reading what a node serves. A browser behind the firewall would otherwise fetch it
 * for any page that its user visits.
 *
 * <p>A page can give its own host name the address of a node, and its requests then look like those of the node's own
 * page. Only the name in the header {@code Host} gives it away, so browsers must use a name that belongs to the
 * cluster. Programs may use any name: they do not run foreign pages.
 */
final class OriginGuard {

    /** For all responses: browsers must not give them to a foreign page as a script or a picture either. */
    static final List<HttpHeader> HEADERS = List.of(
            RawHeader.create("X-Content-Type-Options", "nosniff"),
            RawHeader.create("Cross-Origin-Resource-Policy", "same-origin"));

    private static final String LOCALHOST = "localhost";

    private final Set<String> names = ConcurrentHashMap.newKeySet();
    private final Set<String> proxies = new TreeSet<>();
    private boolean isOwnNameKnown;

    /**
     * Creates a guard.
     *
     * @param names host names of the cluster, besides addresses, localhost and the name of this host
     * @param proxies further names under which browsers reach the node; their pages may have any port
     */
    OriginGuard(final Collection<String> names, final Collection<String> proxies) {
        proxies.forEach(name -> this.proxies.add(name.toLowerCase(Locale.ROOT)));
        names.forEach(name -> this.names.add(name.toLowerCase(Locale.ROOT)));
        this.names.addAll(this.proxies);
    }

    /** Why the request is refused, in one sentence; empty if it is not. */
    Optional<String> refusal(final HttpRequest request) {
        if (!isOfBrowser(request)) {
            return Optional.empty();
        }
        final String host = value(request, "Host");
        if (!isOwn(nameOf(host))) {
            return Optional.of(nameOf(host) + " is not known as a name of this cluster; use the address of the node, or"
                    + " add the name to totemic.management.hosts");
        }
        final String origin = value(request, "Origin");
        if (!origin.isEmpty() && !isSameOrigin(origin, host)) {
            return Optional.of("a page of " + origin + " may not read this");
        }
        final String site = value(request, "Sec-Fetch-Site");
        final boolean isLink = request.method().equals(HttpMethods.GET)
                && value(request, "Sec-Fetch-Mode").equals("navigate");
        return !isLink && List.of("cross-site", "same-site").contains(site)
                ? Optional.of("a page of another origin may not read this")
                : Optional.empty();
    }

    /** A page can change some of these headers, but cannot remove all of them. */
    private static boolean isOfBrowser(final HttpRequest request) {
        return value(request, "User-Agent").startsWith("Mozilla/")
                || request.getHeader("Accept-Language").isPresent()
                || request.getHeader("Sec-Fetch-Site").isPresent()
                || request.getHeader("Origin").isPresent();
    }

    private boolean isSameOrigin(final String origin, final String host) {
        final int scheme = origin.indexOf("://");
        final String authority = scheme < 0 ? origin : origin.substring(scheme + "://".length());
        // Behind a proxy, the browser sees another name and port than the node.
        return authority.equalsIgnoreCase(host) || proxies.contains(nameOf(authority));
    }

    private boolean isOwn(final String name) {
        return name.startsWith("[")
                || name.matches("[0-9.]+")
                || name.equals(LOCALHOST)
                || name.endsWith("." + LOCALHOST)
                || names.contains(name)
                || isNameOfThisHost(name);
    }

    /** The name is looked up only when a browser uses one, because that can take seconds. */
    private synchronized boolean isNameOfThisHost(final String name) {
        if (!isOwnNameKnown) {
            isOwnNameKnown = true;
            try {
                final InetAddress here = InetAddress.getLocalHost();
                names.add(here.getHostName().toLowerCase(Locale.ROOT));
                names.add(here.getCanonicalHostName().toLowerCase(Locale.ROOT));
            } catch (final UnknownHostException nameless) {
                // Then only the configured names are known.
                return false;
            }
        }
        return names.contains(name);
    }

    /** The host of an authority, without its port and in lower case. */
    private static String nameOf(final String authority) {
        final int colon = authority.lastIndexOf(':');
        final String name = colon > authority.lastIndexOf(']') ? authority.substring(0, colon) : authority;
        return name.toLowerCase(Locale.ROOT);
    }

    private static String value(final HttpRequest request, final String header) {
        return request.getHeader(header).map(HttpHeader::value).orElse("");
    }
}
