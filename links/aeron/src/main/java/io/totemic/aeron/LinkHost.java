/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/**
 * What a link needs to know of the host that it runs on.
 *
 * @param names resolves a host name or an address literal
 * @param interfaceMtuBytes MTU of the interface with an address
 * @param freeBytes free space below a directory
 * @param offload the kernel's support for batches of datagrams
 */
record LinkHost(
        NameLookup names,
        ToIntFunction<InetAddress> interfaceMtuBytes,
        ToLongFunction<Path> freeBytes,
        SegmentationOffload offload) {

    private static final int LOOPBACK_MTU_BYTES = 65_536;
    private static final int ETHERNET_MTU_BYTES = 1500;

    /** Resolves names; may wait for a server. */
    @FunctionalInterface
    interface NameLookup {
        /** All addresses of a host, the preferred one first. */
        List<InetAddress> lookUp(String host) throws UnknownHostException;
    }

    /** The host that this process runs on. */
    static LinkHost system() {
        return new LinkHost(
                host -> List.of(InetAddress.getAllByName(host)),
                LinkHost::mtuBytes,
                DriverDirectory::usableBytes,
                SegmentationOffload.ofSystem());
    }

    LinkHost with(final NameLookup otherNames) {
        return new LinkHost(otherNames, interfaceMtuBytes, freeBytes, offload);
    }

    LinkHost withInterfaceMtuBytes(final int bytes) {
        return new LinkHost(names, own -> bytes, freeBytes, offload);
    }

    LinkHost withFreeBytes(final ToLongFunction<Path> otherFreeBytes) {
        return new LinkHost(names, interfaceMtuBytes, otherFreeBytes, offload);
    }

    LinkHost with(final SegmentationOffload otherOffload) {
        return new LinkHost(names, interfaceMtuBytes, freeBytes, otherOffload);
    }

    private static int mtuBytes(final InetAddress own) {
        if (own.isLoopbackAddress()) {
            // 127.0.0.2 and above are not the address of any interface.
            return LOOPBACK_MTU_BYTES;
        }
        try {
            final NetworkInterface network = NetworkInterface.getByInetAddress(own);
            return network == null ? ETHERNET_MTU_BYTES : network.getMTU();
        } catch (final SocketException unknown) {
            return ETHERNET_MTU_BYTES;
        }
    }
}
