/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import io.totemic.protocol.NodeId;
import java.util.List;
import java.util.Map;

/** What {@code corosync-cfgtool} prints about the nodes and the links between them, of which there is at least one. */
public final class CfgReport {
    private CfgReport() {}

    /** The answer to {@code -s}: each link, and the state of each node on it. */
    public static ToolAnswer links(final List<ClusterLink> links, final CfgRequest.ShowLinks wanted) {
        if (wanted.isJson()) {
            return json(
                    links.get(0),
                    "links",
                    links.stream().map(CfgReport::linkFields).toList());
        }
        final StringBuilder text = new StringBuilder(title(links.get(0)));
        for (final ClusterLink link : links) {
            text.append("LINK ID ").append(link.number()).append(' ').append(link.protocol());
            text.append("\n\taddr\t= ").append(link.address(link.self()));
            text.append(
                    wanted.isBrief() ? "\n\tstatus\t= " + link.briefStates() + "\n" : "\n\tstatus:\n" + states(link));
        }
        return ToolAnswer.of(text.toString());
    }

    /** The answer to {@code -n}: the nodes that are connected. In JSON, one entry for each link that connects them. */
    public static ToolAnswer nodes(final List<ClusterLink> links, final CfgRequest.ShowNodes wanted) {
        final List<NodeId> connected = links.stream()
                .flatMap(link -> link.addresses().keySet().stream().filter(node -> isConnected(link, node)))
                .distinct()
                .sorted()
                .toList();
        if (wanted.isJson()) {
            return json(
                    links.get(0),
                    "nodes",
                    connected.stream()
                            .flatMap(node -> links.stream()
                                    .filter(link -> isConnected(link, node))
                                    .map(link -> nodeFields(link, node)))
                            .toList());
        }
        final StringBuilder text = new StringBuilder(title(links.get(0)));
        for (final NodeId node : connected) {
            text.append("nodeid: ").append(node).append(" reachable\n");
            for (final ClusterLink link : links) {
                text.append("   LINK: ").append(link.number()).append(' ').append(link.protocol());
                text.append(" (").append(link.address(link.self())).append("->").append(link.address(node));
                text.append(isConnected(link, node) ? ") enabled connected" : ") enabled");
                text.append(" mtu: ").append(link.mtuBytesTo(node)).append('\n');
            }
            text.append('\n');
        }
        return ToolAnswer.of(text.toString());
    }

    /** The answer to {@code -a}: the addresses of a node. */
    public static ToolAnswer address(final List<ClusterLink> links, final CfgRequest.ShowAddress wanted) {
        final NodeId node = new NodeId(wanted.nodeId());
        final List<String> addresses = links.stream()
                .map(link -> link.address(node))
                .filter(address -> !address.isEmpty())
                .toList();
        if (addresses.isEmpty()) {
            // Corosync prints ids as signed numbers here.
            return ToolAnswer.failed("Could not get node address for nodeid " + node.value() + "\n");
        }
        return ToolAnswer.of(
                wanted.isJson()
                        ? JsonText.of(JsonText.fields("nodeId", node.unsigned(), "addresses", addresses)) + "\n"
                        : String.join(" ", addresses) + "\n");
    }

    private static String title(final ClusterLink link) {
        return "Local node ID " + link.self() + ", transport " + link.transport() + "\n";
    }

    private static String states(final ClusterLink link) {
        final StringBuilder states = new StringBuilder();
        link.addresses()
                .keySet()
                .forEach(node -> states.append(String.format("\t\tnodeid: %10s:\t%s\n", node, state(link, node))));
        return states.toString();
    }

    private static String state(final ClusterLink link, final NodeId node) {
        return node.equals(link.self()) ? "localhost" : isConnected(link, node) ? "connected" : "disconnected";
    }

    private static boolean isConnected(final ClusterLink link, final NodeId node) {
        return !node.equals(link.self()) && link.members().contains(node);
    }

    private static ToolAnswer json(final ClusterLink link, final String name, final Object content) {
        return ToolAnswer.of(JsonText.of(
                        JsonText.fields("nodeId", link.self().unsigned(), "transport", link.transport(), name, content))
                + "\n");
    }

    private static Map<String, Object> linkFields(final ClusterLink link) {
        final List<Map<String, Object>> nodes = link.addresses().keySet().stream()
                .map(node -> JsonText.fields("nodeId", node.unsigned(), "state", state(link, node)))
                .toList();
        return JsonText.fields("link", link.number(), "address", link.address(link.self()), "nodes", nodes);
    }

    private static Map<String, Object> nodeFields(final ClusterLink link, final NodeId node) {
        return JsonText.fields(
                "nodeId",
                node.unsigned(),
                "link",
                link.number(),
                "address",
                link.address(node),
                "mtu",
                link.mtuBytesTo(node));
    }
}
