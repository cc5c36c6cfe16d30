/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * What a link needs to know of the host that it runs on.
 *
 * @param names resolves a host name or an address literal
 * @param interfaces the interfaces that have an address
 * @param freeBytes free space below a directory
 * @param offload the kernel's support for batches of datagrams
 */
record LinkHost(
        NameLookup names,
        Function<InetAddress, List<HostInterface>> interfaces,
        ToLongFunction<Path> freeBytes,
        SegmentationOffload offload) {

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
                HostInterface::having,
                DriverDirectory::usableBytes,
                SegmentationOffload.ofSystem());
    }
}
