/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Hosts that differ from another in one respect. */
final class LinkHosts {

    private LinkHosts() {}

    static LinkHost with(final LinkHost host, final LinkHost.NameLookup otherNames) {
        return new LinkHost(otherNames, host.interfaces(), host.freeBytes(), host.offload());
    }

    static LinkHost withInterfaceMtuBytes(final LinkHost host, final int bytes) {
        return withInterfaces(host, own -> List.of(new HostInterface("eth0", 2, bytes)));
    }

    static LinkHost withInterfaces(
            final LinkHost host, final Function<InetAddress, List<HostInterface>> otherInterfaces) {
        return new LinkHost(host.names(), otherInterfaces, host.freeBytes(), host.offload());
    }

    static LinkHost withFreeBytes(final LinkHost host, final ToLongFunction<Path> otherFreeBytes) {
        return new LinkHost(host.names(), host.interfaces(), otherFreeBytes, host.offload());
    }

    static LinkHost with(final LinkHost host, final SegmentationOffload otherOffload) {
        return new LinkHost(host.names(), host.interfaces(), host.freeBytes(), otherOffload);
    }
}
