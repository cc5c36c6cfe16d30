/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.examination;

import io.totemic.aeron.AeronLinks;
import io.totemic.config.ConfigEdition;
import io.totemic.config.LinkConfig;
import io.totemic.config.NodeAddress;
import io.totemic.config.NodeConfig;
import io.totemic.config.WrittenKeys;
import io.totemic.daemon.host.LocalNode;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.Shown;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Examines the addresses of a nodelist as this host resolves them. May wait for a name server. */
public record AddressExamination(Findings findings) {
    private static final String TOPIC = "ports";

    /** Refuses nothing, because a name may be corrected while the node waits. */
    public void examine(final Path file, final ConfigEdition edition, final NodeId self) {
        LocalNode.of(file.toString(), edition.config())
                .mixUps(self)
                .forEach(mixUp -> findings.obstacle("file", mixUp, "correct the nodelist on all hosts"));
        final FamilyExamination families = FamilyExamination.of(findings, WrittenKeys.of(edition.text()));
        for (final LinkConfig link : edition.config().links().all()) {
            examine(edition.config().nodeList().nodes(), self, link, families);
        }
    }

    private void examine(
            final List<NodeConfig> nodes, final NodeId self, final LinkConfig link, final FamilyExamination families) {
        final List<String> onLoopback = new ArrayList<>();
        final Map<String, List<InetAddress>> resolved = new LinkedHashMap<>();
        final Map<InetSocketAddress, String> takenBy = new HashMap<>();
        InetAddress own = null;
        for (final NodeConfig node : nodes) {
            final String written = node.addressOn(link.number());
            final NodeAddress address = NodeAddress.of(written);
            // The interface in a link-local address need not exist on this host, unless it is this node's.
            final String host = address.host().replaceFirst("%.*", "");
            try {
                final List<InetAddress> all = List.of(InetAddress.getAllByName(host));
                resolved.put(address.host(), all);
                if (all.stream().allMatch(InetAddress::isLoopbackAddress)) {
                    onLoopback.add(written);
                }
                examineTwin(written, all, address.portOr(link.port()), takenBy);
                if (node.nodeId().equals(self)) {
                    own = AeronLinks.ownAddressOf(host);
                }
            } catch (final UnknownHostException unknown) {
                findings.obstacle(TOPIC, written + " cannot be resolved", "correct it, or add it to /etc/hosts");
            }
        }
        if (own != null) {
            families.examine(link.number(), own, resolved);
        }
        if (onLoopback.size() < nodes.size()) {
            onLoopback.forEach(written -> findings.obstacle(
                    TOPIC,
                    written + " is a loopback address here, which other hosts cannot reach",
                    "put the real address into /etc/hosts or the nodelist"));
        }
    }

    /** Finds the names and literals that lead to the same address as an earlier one. */
    public void examineTwins(final List<String> hosts) {
        final Map<InetSocketAddress, String> takenBy = new HashMap<>();
        for (final String host : hosts) {
            try {
                examineTwin(host, List.of(InetAddress.getAllByName(host)), 0, takenBy);
            } catch (final UnknownHostException unknown) {
                // The host may not exist yet.
            }
        }
    }

    private void examineTwin(
            final String written,
            final List<InetAddress> addresses,
            final int port,
            final Map<InetSocketAddress, String> takenBy) {
        for (final InetAddress address : addresses) {
            final String earlier = takenBy.putIfAbsent(new InetSocketAddress(address, port), written);
            if (earlier != null && !earlier.equals(written)) {
                findings.obstacle(
                        TOPIC,
                        earlier + " and " + written + " are the same address, " + Shown.address(address),
                        "give each node an address of its own");
                return;
            }
        }
    }
}
