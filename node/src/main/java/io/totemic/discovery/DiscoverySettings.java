/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.discovery;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException.BadValue;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * The settings under {@code totemic.discovery.dns}, which {@code reference.conf} describes.
 *
 * @param server host and port of the name server; empty for those of the host
 */
public record DiscoverySettings(String name, RecordType type, Duration interval, int initialNodes, String server) {

    /** The records that list the nodes. */
    public enum RecordType {
        SRV,
        A
    }

    private static final String PATH = "discovery.dns";

    /**
     * The settings in the section {@code totemic}; empty if the nodes are not in DNS.
     *
     * @throws com.typesafe.config.ConfigException if a key is missing or invalid, with its origin
     */
    public static Optional<DiscoverySettings> of(final Config totemic) {
        final Config dns = totemic.getConfig(PATH);
        if (dns.getString("name").isEmpty()) {
            return Optional.empty();
        }
        final String type = dns.getString("type");
        if (!type.equals("srv") && !type.equals("a")) {
            throw wrong(dns, "type", "is " + type + ", must be srv or a");
        }
        final Duration interval = dns.getDuration("interval");
        if (interval.toMillis() < 1) {
            throw wrong(dns, "interval", "is " + interval.toMillis() + " ms, must be at least 1 ms");
        }
        final int initialNodes = dns.getInt("initial-nodes");
        if (initialNodes < 1) {
            throw wrong(dns, "initial-nodes", "is " + initialNodes + ", must be at least 1");
        }
        return Optional.of(new DiscoverySettings(
                dns.getString("name"),
                RecordType.valueOf(type.toUpperCase(Locale.ROOT)),
                interval,
                initialNodes,
                dns.getString("server")));
    }

    private static BadValue wrong(final Config dns, final String key, final String rule) {
        return new BadValue(dns.getValue(key).origin(), "totemic." + PATH + "." + key, rule);
    }
}
