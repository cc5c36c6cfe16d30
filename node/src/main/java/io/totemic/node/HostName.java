/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.annotation.InternalApi;
import io.totemic.config.NodeAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * The name of a host, which helps to decide which node runs there: an address may be mistyped, and DNS may still have
 * it under the name of the pod that had it before.
 *
 * <p> Source: corosync.conf(5), nodelist.node.name.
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
    public <T> List<T> among(final Collection<T> nodes, final Function<T, String> nameOrAddressOf) {
        final Function<T, String> nameOf = nameOrAddressOf.andThen(NodeAddress::hostOf);
        final List<T> same = nodes.stream()
                .filter(node -> !text.isEmpty() && text.equalsIgnoreCase(nameOf.apply(node)))
                .toList();
        return !same.isEmpty()
                ? same
                : nodes.stream()
                        .filter(node -> isShortFor(text, nameOf.apply(node)) || isShortFor(nameOf.apply(node), text))
                        .toList();
    }

    /**
     * Whether this host is the node of its name even though it has none of that node's addresses, but one of another
     * node. Only DNS that lags behind explains that, as when the pod {@code totemic-1} is listed as
     * {@code totemic-1.totemic} and has got the former address of {@code totemic-0.totemic}.
     *
     * @param named the address of the node that has this name
     * @param found the address of the other node
     */
    public boolean outranks(final String named, final String found) {
        return isShortFor(text, NodeAddress.hostOf(named))
                && !NodeAddress.hostOf(found).matches("[0-9.]*|.*:.*");
    }

    private static boolean isShortFor(final String shorter, final String longer) {
        // The host 10 is not the node 10.0.0.1.
        return !shorter.matches("[0-9.]*")
                && longer.toLowerCase(Locale.ROOT).startsWith(shorter.toLowerCase(Locale.ROOT) + ".");
    }

    /** Whether this name or address is one of this host; false while it cannot be resolved. */
    public static boolean isLocal(final String address) {
        try {
            for (final InetAddress candidate : InetAddress.getAllByName(NodeAddress.hostOf(address))) {
                if (candidate.isLoopbackAddress() || NetworkInterface.getByInetAddress(candidate) != null) {
                    return true;
                }
            }
            return false;
        } catch (final UnknownHostException | SocketException unknown) {
            return false;
        }
    }
}
