/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.examination;

import io.totemic.config.WrittenKeys;
import io.totemic.protocol.Shown;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Examines IPv4 and IPv6: all nodes of a link need one family, and a name with both
 * should not lead to another network than with Corosync.
 *
 * @param ipVersion what Corosync makes of {@code totem.ip_version}: ipv4, ipv6, ipv4-6 or ipv6-4
 */
record FamilyExamination(Findings findings, String ipVersion) {

    /** For a file with these keys. Source of the defaults: corosync.conf(5), ip_version. */
    static FamilyExamination of(final Findings findings, final Map<String, WrittenKeys.Value> keys) {
        final boolean isUdp = written(keys, "totem.transport").equals(Optional.of("udp"));
        return new FamilyExamination(findings, written(keys, "totem.ip_version").orElse(isUdp ? "ipv4" : "ipv6-4"));
    }

    private static Optional<String> written(final Map<String, WrittenKeys.Value> keys, final String key) {
        return Optional.ofNullable(keys.get(key)).map(WrittenKeys.Value::text);
    }

    /**
     * Examines one link.
     *
     * @param own where this node would listen
     * @param resolved for each name or literal on the link, all its addresses
     */
    void examine(final int link, final InetAddress own, final Map<String, List<InetAddress>> resolved) {
        final boolean isIpv6 = own instanceof Inet6Address;
        final boolean prefersIpv6 = ipVersion.startsWith("ipv6");
        resolved.forEach((host, addresses) -> {
            if (firstOf(addresses, isIpv6).isEmpty()) {
                findings.obstacle(
                        "ports",
                        "link " + link + " mixes IPv4 and IPv6: this node has " + Shown.address(own)
                                + ", and cannot reach " + host,
                        "give all nodes addresses of one family in ring" + link + "_addr");
            } else if (addresses.contains(own) && prefersIpv6 != isIpv6) {
                firstOf(addresses, prefersIpv6)
                        .ifPresent(other -> findings.warning(
                                "ports",
                                host + " has addresses of both families: on link " + link + " Totemic uses "
                                        + Shown.address(own) + ", where Corosync uses " + Shown.address(other)
                                        + " (ip_version: " + ipVersion + ")",
                                "write the addresses of the network that you want into ring" + link
                                        + "_addr of all nodes"));
            }
        });
    }

    private static Optional<InetAddress> firstOf(final List<InetAddress> addresses, final boolean isIpv6) {
        return addresses.stream()
                .filter(address -> (address instanceof Inet6Address) == isIpv6)
                .findFirst();
    }
}
