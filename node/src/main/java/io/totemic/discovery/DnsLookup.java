/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.discovery;

import io.totemic.discovery.core.NodeIds;
import io.totemic.protocol.NodeId;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Hashtable;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;

/**
 * The nodes behind a name in DNS. Asks the name servers itself, with the client of the JDK's module
 * {@code jdk.naming.dns}, because {@code InetAddress} knows no SRV records and keeps addresses in a cache.
 */
final class DnsLookup implements NodeLookup {

    private static final String FIRST_TIMEOUT_MS = "500";
    private static final String ATTEMPTS = "3";

    private final DiscoverySettings settings;

    DnsLookup(final DiscoverySettings settings) {
        this.settings = settings;
    }

    @Override
    @SuppressWarnings("JdkObsolete") // JNDI takes no other map
    public SortedMap<NodeId, String> nodes() throws IOException {
        final Hashtable<String, String> environment = new Hashtable<>();
        environment.put("java.naming.factory.initial", "com.sun.jndi.dns.DnsContextFactory");
        // Without a server, those of the host.
        final String server = settings.server();
        environment.put("java.naming.provider.url", server.isEmpty() ? "dns:" : "dns://" + server);
        environment.put("com.sun.jndi.dns.timeout.initial", FIRST_TIMEOUT_MS);
        environment.put("com.sun.jndi.dns.timeout.retries", ATTEMPTS);
        try {
            final DirContext servers = new InitialDirContext(environment);
            try {
                return switch (settings.type()) {
                    case SRV -> byHost(servers);
                    case A -> byAddress(servers);
                };
            } finally {
                servers.close();
            }
        } catch (final NamingException failure) {
            throw new IOException(
                    settings.type() + " records of " + settings.name() + ": " + failure.getMessage(), failure);
        }
    }

    /** All nodes need addresses of one family: IPv4, unless more of them have IPv6. */
    private SortedMap<NodeId, String> byHost(final DirContext servers) throws NamingException, IOException {
        final List<String> services = records(servers, settings.name(), "SRV");
        final SortedMap<NodeId, String> overIpv4 = byHost(servers, services, "A");
        if (overIpv4.size()
                == services.stream().map(DnsLookup::hostOf).distinct().count()) {
            return overIpv4;
        }
        final SortedMap<NodeId, String> overIpv6 = byHost(servers, services, "AAAA");
        // A host whose records appear between the two questions must not move all others to IPv6.
        final SortedMap<NodeId, String> again = overIpv6.isEmpty() ? overIpv4 : byHost(servers, services, "A");
        return overIpv6.size() > again.size() ? overIpv6 : again;
    }

    /** Priority, weight, port, host. A host has a record for each port of its service. */
    private static String hostOf(final String service) {
        return service.substring(service.lastIndexOf(' ') + 1);
    }

    private SortedMap<NodeId, String> byHost(final DirContext servers, final List<String> services, final String type)
            throws NamingException, IOException {
        final TreeMap<NodeId, String> nodes = new TreeMap<>();
        for (final String service : services) {
            final String host = hostOf(service);
            final NodeId node = NodeIds.ofHost(host)
                    .orElseThrow(() -> new IOException("host " + host + " of " + settings.name()
                            + " has no number at the end of its name, as in totemic-0, that could be its node id"));
            if (!nodes.containsKey(node)) {
                final List<String> addresses = records(servers, host, type);
                if (!addresses.isEmpty()) {
                    nodes.put(node, Collections.min(addresses));
                }
            }
        }
        return nodes;
    }

    private SortedMap<NodeId, String> byAddress(final DirContext servers) throws NamingException, IOException {
        final TreeMap<NodeId, String> nodes = new TreeMap<>();
        for (final String address : records(servers, settings.name(), "A")) {
            // An address literal: nothing is looked up.
            nodes.put(NodeIds.ofAddress(InetAddress.getByName(address).getAddress()), address);
        }
        if (nodes.isEmpty() && !records(servers, settings.name(), "AAAA").isEmpty()) {
            throw new IOException(settings.name() + " has only IPv6 addresses, from which no node ids follow:"
                    + " set totemic.discovery.dns.type = srv");
        }
        return nodes;
    }

    @SuppressWarnings({"BanJNDI", "MixedMutabilityReturnType"
    }) // unlike LDAP, the context of DNS creates no objects from what it receives
    private static List<String> records(final DirContext servers, final String name, final String type)
            throws NamingException {
        final List<String> records = new ArrayList<>();
        try {
            final Attribute found =
                    servers.getAttributes(name, new String[] {type}).get(type);
            for (int i = 0; found != null && i < found.size(); i++) {
                records.add(found.get(i).toString());
            }
        } catch (final NameNotFoundException none) {
            return List.of();
        }
        return records;
    }
}
