/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.management.access.AccessSettings;
import io.totemic.management.access.HttpsSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * Where the HTTP server listens, and how long it waits for the node. Immutable.
 *
 * @param host address or host name to bind, without brackets
 * @param port TCP port, 0..65535; with 0 the operating system chooses one
 * @param viewTimeout how long a request waits for the ring loop before it is answered with 503
 * @param access HTTPS, and who may change something
 */
public record ManagementSettings(String host, int port, Duration viewTimeout, AccessSettings access) {

    /** The default port of Pekko Management. */
    public static final int DEFAULT_PORT = 7626;

    private static final String DEFAULT_HOST = "127.0.0.1";
    private static final Duration DEFAULT_VIEW_TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_PORT = 65_535;

    public ManagementSettings {
        Objects.requireNonNull(host, "host");
        Objects.requireNonNull(viewTimeout, "viewTimeout");
        Objects.requireNonNull(access, "access");
        if (port != 0 && access.https().filter(https -> https.port() == port).isPresent()) {
            throw new IllegalArgumentException("HTTPS port is " + port + ", must differ from that of HTTP");
        }
        if (host.isEmpty()) {
            throw new IllegalArgumentException("HTTP host is empty, must be an address or a host name");
        }
        if (port < 0 || port > MAX_PORT) {
            throw new IllegalArgumentException("HTTP port is " + port + ", must be 0.." + MAX_PORT);
        }
    }

    /** These settings with HTTPS, or with the permission to change something. */
    public ManagementSettings withAccess(final AccessSettings wanted) {
        return new ManagementSettings(host, port, viewTimeout, wanted);
    }

    /** These settings with a second port, which serves the same routes over TLS. */
    public ManagementSettings withHttps(final HttpsSettings https) {
        return withAccess(new AccessSettings(
                Optional.of(https), access.tokenFile(), access.isWritable(), access.clientTokenFile()));
    }

    /** These settings with a token, which opens all data and backups. Changes also need {@link #writable}. */
    public ManagementSettings withTokenFile(final Path file) {
        return withAccess(
                new AccessSettings(access.https(), Optional.of(file), access.isWritable(), access.clientTokenFile()));
    }

    /** These settings with the permission for operators to make changes, such as a recovery or the retry of a job. */
    public ManagementSettings writable() {
        return withAccess(new AccessSettings(access.https(), access.tokenFile(), true, access.clientTokenFile()));
    }

    /** These settings with tokens for clients, one on each line of the file. Clients on other hosts also need HTTPS. */
    public ManagementSettings withClientTokenFile(final Path file) {
        return withAccess(
                new AccessSettings(access.https(), access.tokenFile(), access.isWritable(), Optional.of(file)));
    }

    /** Loopback address, port 7626, and a timeout of two seconds. */
    public static ManagementSettings defaults() {
        return at(DEFAULT_HOST, DEFAULT_PORT);
    }

    /**
     * Settings for this address, with the default timeout.
     *
     * @throws IllegalArgumentException if the host is empty or the port is not in 0..65535
     */
    public static ManagementSettings at(final String host, final int port) {
        return new ManagementSettings(host, port, DEFAULT_VIEW_TIMEOUT, AccessSettings.READ_ONLY);
    }

    /**
     * Settings for an address in text form: {@code HOST:PORT}, {@code [IPV6]:PORT} or {@code :PORT}.
     *
     * @throws IllegalArgumentException if the address is invalid, with a message for the operator
     */
    public static ManagementSettings parse(final String address) {
        final int colon = address.lastIndexOf(':');
        if (colon < 0) {
            throw new IllegalArgumentException("HTTP address is " + address + ", must be HOST:PORT");
        }
        final String host = address.substring(0, colon);
        final boolean bracketed = host.startsWith("[") && host.endsWith("]");
        if (!bracketed && host.indexOf(':') >= 0) {
            throw new IllegalArgumentException(
                    "HTTP address is " + address + ", an IPv6 address must be in brackets: [::1]:" + DEFAULT_PORT);
        }
        final int port;
        try {
            port = Integer.parseInt(address.substring(colon + 1));
        } catch (final NumberFormatException notANumber) {
            throw new IllegalArgumentException(
                    "HTTP address is " + address + ", must be HOST:PORT with a port of 0.." + MAX_PORT, notANumber);
        }
        final String bare = bracketed ? host.substring(1, host.length() - 1) : host;
        return at(bare.isEmpty() ? DEFAULT_HOST : bare, port);
    }

    /** {@code HOST:PORT}, with brackets around an IPv6 address. */
    public String address() {
        return addressOf(host, port);
    }

    static String addressOf(final String host, final int port) {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
