/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A network interface of this host at one moment.
 *
 * @param index the kernel's number for it. A bond, VLAN or bridge that is created again keeps its name, but not this
 */
record HostInterface(String name, int index, int mtuBytes) {

    /** Stands for the interface of all loopback addresses, although it lists only one of them. */
    static final HostInterface LOOPBACK = new HostInterface("lo", 1, 65_536);

    /**
     * The interfaces that have an address; there can be several for a link-local one. That an address can be bound does
     * not show this: with {@code ip_nonlocal_bind}, any can.
     */
    @SuppressWarnings("MixedMutabilityReturnType") // callers only read it
    static List<HostInterface> having(final InetAddress address) {
        if (address.isLoopbackAddress()) {
            return List.of(LOOPBACK);
        }
        final List<HostInterface> found = new ArrayList<>();
        try {
            for (final NetworkInterface each : Collections.list(NetworkInterface.getNetworkInterfaces())) {
                if (each.inetAddresses().anyMatch(address::equals)) {
                    found.add(new HostInterface(each.getName(), each.getIndex(), each.getMTU()));
                }
            }
            return found;
        } catch (final SocketException removedMeanwhile) {
            return found;
        }
    }

    /** Whether the address means something only together with an interface, as {@code fe80::1} does. */
    static boolean isNeededFor(final InetAddress address) {
        return address instanceof Inet6Address && address.isLinkLocalAddress();
    }

    /** The address as it is reached through this interface; the same object if that changes nothing. */
    InetAddress scope(final InetAddress address) {
        if (!isNeededFor(address) || ((Inet6Address) address).getScopeId() == index) {
            return address;
        }
        try {
            return Inet6Address.getByAddress(null, address.getAddress(), index);
        } catch (final UnknownHostException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
