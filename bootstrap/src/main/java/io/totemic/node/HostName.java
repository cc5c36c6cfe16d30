/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.annotation.InternalApi;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * The name of a host, which decides before any address which node runs there: an address may be mistyped, and DNS may
 * still have it under the name of the pod that had it before. Source: corosync.conf(5), nodelist.node.name.
 *
 * @param text as {@code hostname} prints it; empty if it is not known
 */
@InternalApi
public record HostName(String text) {

    private static final Path OF_KERNEL = Path.of("/proc/sys/kernel/hostname");

    /** The name of this host. On Linux it need not be resolvable. */
    public static HostName ofThisHost() {
        try {
            return new HostName(
                    Files.isReadable(OF_KERNEL)
                            ? Files.readString(OF_KERNEL).strip()
                            : InetAddress.getLocalHost().getHostName());
        } catch (final IOException nameless) {
            return new HostName("");
        }
    }

    /**
     * The nodes that have this name. If there are none, those whose names differ only by a domain, such as {@code n1}
     * and {@code n1.example.com}.
     */
    public <T> List<T> among(final Collection<T> nodes, final Function<T, String> nameOf) {
        final List<T> same = nodes.stream()
                .filter(node -> !text.isEmpty() && text.equalsIgnoreCase(nameOf.apply(node)))
                .toList();
        return !same.isEmpty()
                ? same
                : nodes.stream()
                        .filter(node -> isShortFor(text, nameOf.apply(node)) || isShortFor(nameOf.apply(node), text))
                        .toList();
    }

    private static boolean isShortFor(final String shorter, final String longer) {
        // The host 10 is not the node 10.0.0.1.
        return !shorter.matches("[0-9.]*")
                && longer.toLowerCase(Locale.ROOT).startsWith(shorter.toLowerCase(Locale.ROOT) + ".");
    }
}
