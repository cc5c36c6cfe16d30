/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Section totemic and the multicast group of the lowest link. Source: corosync.conf(5),
 * totem.interface.mcastaddr.
 */
final class TransportSection {

    private final SectionValues totemic;
    private final SectionValues link;

    TransportSection(final SectionValues totemic, final SectionValues link) {
        this.totemic = totemic;
        this.link = link;
    }

    /** Reports an invalid multicast group, and adds notices if the settings of the group are ignored. */
    void check() {
        if (!isUsingMulticast()) {
            Stream.of("mcastaddr", "ttl")
                    .filter(link::isSet)
                    .forEach(key -> link.notice(key, "has no effect without totemic.data_destination: multicast"));
        } else if (link.isSet("mcastaddr") && !isMulticast(link.text("mcastaddr"))) {
            link.problem(
                    "mcastaddr",
                    "is " + Place.shown(link.text("mcastaddr"))
                            + ", must be an IPv4 multicast address, 224.0.0.0 to 239.255.255.255");
        }
    }

    /** Creates the settings. Must be called only if there are no problems. */
    TransportConfig build(final String clusterName, final LinksConfig links) {
        return new TransportConfig(
                IdleStrategy.of(totemic.text("idle_strategy")),
                DataDestination.valueOf(totemic.text("data_destination").toUpperCase(Locale.ROOT)),
                isMulticast(link.text("mcastaddr")) ? link.text("mcastaddr") : derivedAddress(clusterName),
                totemic.text("aeron_dir"),
                links,
                isUsingMulticast() ? link.integer("ttl") : TransportConfig.DEFAULT_TTL);
    }

    boolean isUsingMulticast() {
        return totemic.text("data_destination").equals("multicast");
    }

    /**
     * A group in 239.192.0.0/16, derived from a 16-bit hash, so that clusters with different names rarely share one.
     * Its last octet is odd. All releases must derive the same group.
     */
    private static String derivedAddress(final String clusterName) {
        int hash = 0;
        for (final byte octet : clusterName.getBytes(StandardCharsets.UTF_8)) {
            hash = (2 * hash + Byte.toUnsignedInt(octet)) & 0xFFFF;
        }
        return "239.192." + (hash >> 8) + "." + ((hash % 255) | 1);
    }

    private static boolean isMulticast(final String address) {
        final OptionalLong bits = Ipv4.parse(address);
        return bits.isPresent() && bits.getAsLong() >> 28 == 0b1110;
    }
}
