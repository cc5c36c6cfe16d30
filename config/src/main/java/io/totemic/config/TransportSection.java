/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.OptionalLong;

/**
 * Section totemic and the multicast group of the lowest link. Source: corosync.conf(5),
 * totem.interface.mcastaddr.
 */
final class TransportSection {

    private final Findings findings;
    private final SectionValues totemic;
    private final SectionValues link;

    TransportSection(final Findings findings, final SectionValues totemic, final SectionValues link) {
        this.findings = findings;
        this.totemic = totemic;
        this.link = link;
    }

    /** Reports an invalid multicast group, and adds a notice if the group is ignored or adjusted. */
    void check() {
        if (!link.isSet("mcastaddr")) {
            return;
        }
        final String address = link.text("mcastaddr");
        if (!isUsingMulticast()) {
            findings.notice(
                    link.line("mcastaddr"),
                    "totem.interface.mcastaddr",
                    "has no effect without totemic.data_destination: multicast");
        } else if (!isMulticast(address)) {
            findings.problem(
                    link.line("mcastaddr"),
                    "totem.interface.mcastaddr",
                    "is " + Place.shown(address) + ", must be an IPv4 multicast address, 224.0.0.0 to 239.255.255.255");
        } else if (!withOddLastOctet(address).equals(address)) {
            findings.notice(
                    link.line("mcastaddr"),
                    "totem.interface.mcastaddr",
                    "is used as " + withOddLastOctet(address) + ": the transport needs an odd last octet");
        }
    }

    /** Creates the settings. Must be called only if there are no problems. */
    TransportConfig build(final String clusterName, final LinksConfig links) {
        final String address =
                isMulticast(link.text("mcastaddr")) ? link.text("mcastaddr") : derivedAddress(clusterName);
        return new TransportConfig(
                IdleStrategy.of(totemic.text("idle_strategy")),
                DataDestination.valueOf(totemic.text("data_destination").toUpperCase(Locale.ROOT)),
                withOddLastOctet(address),
                totemic.text("aeron_dir"),
                links);
    }

    boolean isUsingMulticast() {
        return totemic.text("data_destination").equals("multicast");
    }

    /**
     * A group in 239.192.0.0/16, derived from a 16-bit hash, so that clusters with different names rarely share one.
     */
    private static String derivedAddress(final String clusterName) {
        int hash = 0;
        for (final byte octet : clusterName.getBytes(StandardCharsets.UTF_8)) {
            hash = (2 * hash + Byte.toUnsignedInt(octet)) & 0xFFFF;
        }
        return "239.192." + (hash >> 8) + "." + hash % 255;
    }

    private static String withOddLastOctet(final String address) {
        final int dot = address.lastIndexOf('.');
        return address.substring(0, dot + 1) + (Integer.parseInt(address.substring(dot + 1)) | 1);
    }

    private static boolean isMulticast(final String address) {
        final OptionalLong bits = Ipv4.parse(address);
        return bits.isPresent() && bits.getAsLong() >> 28 == 0b1110;
    }
}
