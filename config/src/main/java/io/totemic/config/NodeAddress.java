/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import io.totemic.annotation.InternalApi;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An address in the nodelist: a host, and perhaps a UDP port that replaces the one of the link. The forms are
 * {@code db1}, {@code db1:5406}, {@code fd00::1} and {@code [fd00::1]:5406}.
 *
 * @param host a name or a literal, not resolved
 */
@InternalApi
public record NodeAddress(String host, OptionalInt port) {
    static final int PORT_MAX = 65_535;

    private static final Pattern WITH_PORT = Pattern.compile("(?:\\[([^\\]]+)]|([^:]+)):([0-9]{1,9})");

    /** Characters that no name or literal has, but placeholders, URLs and lists do. An interface may have any. */
    private static final Pattern NO_HOST = Pattern.compile("^%|^[^%]*[\\s<>{}()$@\"'`/\\\\,;=*?!#&|]");

    /** Any text that does not end with a port is a host. */
    public static NodeAddress of(final String text) {
        final Matcher parts = WITH_PORT.matcher(text);
        return parts.matches()
                ? new NodeAddress(
                        Objects.requireNonNullElse(parts.group(1), parts.group(2)),
                        OptionalInt.of(Integer.parseInt(parts.group(3))))
                : new NodeAddress(text, OptionalInt.empty());
    }

    /** The address without its port. */
    public static String hostOf(final String text) {
        return of(text).host;
    }

    /** The port of the node, on a link with this port. */
    public int portOr(final int ofLink) {
        return port.orElse(ofLink);
    }

    boolean hasValidHost() {
        return !NO_HOST.matcher(host).find();
    }

    boolean hasValidPort() {
        // An IPv6 address has at least two colons, so a single one begins a port that is no number.
        return host.chars().filter(each -> each == ':').count() != 1
                && port.stream().allMatch(number -> number >= 1 && number <= PORT_MAX);
    }
}
