/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import io.totemic.protocol.NodeId;
import java.util.List;
import java.util.Map;

/** What {@code corosync-cfgtool} prints about the nodes and the link between them. */
public final class CfgReport {

    private final ClusterLink link;

    private CfgReport(final ClusterLink link) {
        this.link = link;
    }

    /** The answer to {@code -s}: the link, and the state of each node on it. */
    public static ToolAnswer links(final ClusterLink link, final CfgRequest.ShowLinks wanted) {
        final CfgReport report = new CfgReport(link);
        if (wanted.isJson()) {
            return report.json("links", List.of(report.linkFields()));
        }
        return ToolAnswer.of(report.title()
                + "LINK ID " + link.number() + " " + link.protocol()
                + "\n\taddr\t= " + report.address(link.self())
                + (wanted.isBrief()
                        ? "\n\tstatus\t= " + report.briefStates() + "\n"
                        : "\n\tstatus:\n" + report.states()));
    }

    /** The answer to {@code -n}: the nodes that are connected. */
    public static ToolAnswer nodes(final ClusterLink link, final CfgRequest.ShowNodes wanted) {
        final CfgReport report = new CfgReport(link);
        final List<NodeId> connected =
                link.addresses().keySet().stream().filter(report::isConnected).toList();
        if (wanted.isJson()) {
            return report.json(
                    "nodes", connected.stream().map(report::nodeFields).toList());
        }
        final StringBuilder text = new StringBuilder(report.title());
        for (final NodeId node : connected) {
            text.append("nodeid: ").append(node).append(" reachable\n   LINK: ").append(link.number());
            text.append(' ').append(link.protocol());
            text.append(" (").append(report.address(link.self())).append("->").append(report.address(node));
            text.append(") enabled connected mtu: ").append(link.mtuBytes()).append("\n\n");
        }
        return ToolAnswer.of(text.toString());
    }

    /** The answer to {@code -a}: the address of a node. */
    public static ToolAnswer address(final ClusterLink link, final CfgRequest.ShowAddress wanted) {
        final NodeId node = new NodeId(wanted.nodeId());
        final String address = link.addresses().getOrDefault(node, "");
        if (address.isEmpty()) {
            // Corosync prints ids as signed numbers here.
            return ToolAnswer.failed("Could not get node address for nodeid " + node.value() + "\n");
        }
        return ToolAnswer.of(
                wanted.isJson()
                        ? JsonText.of(JsonText.fields("nodeId", node.unsigned(), "addresses", List.of(address))) + "\n"
                        : address + "\n");
    }

    private String title() {
        return "Local node ID " + link.self() + ", transport " + link.transport() + "\n";
    }

    private String states() {
        final StringBuilder states = new StringBuilder();
        link.addresses()
                .keySet()
                .forEach(node -> states.append(String.format("\t\tnodeid: %10s:\t%s\n", node, state(node))));
        return states.toString();
    }

    /** One character for each node: n for this one, else the sum of 1 for enabled and 2 for connected. */
    private String briefStates() {
        final StringBuilder states = new StringBuilder();
        link.addresses()
                .keySet()
                .forEach(node -> states.append(node.equals(link.self()) ? 'n' : isConnected(node) ? '3' : '1'));
        return states.toString();
    }

    private String state(final NodeId node) {
        return node.equals(link.self()) ? "localhost" : isConnected(node) ? "connected" : "disconnected";
    }

    private boolean isConnected(final NodeId node) {
        return !node.equals(link.self()) && link.members().contains(node);
    }

    private String address(final NodeId node) {
        return link.addresses().getOrDefault(node, "");
    }

    private ToolAnswer json(final String name, final Object content) {
        return ToolAnswer.of(JsonText.of(
                        JsonText.fields("nodeId", link.self().unsigned(), "transport", link.transport(), name, content))
                + "\n");
    }

    private Map<String, Object> linkFields() {
        final List<Map<String, Object>> nodes = link.addresses().keySet().stream()
                .map(node -> JsonText.fields("nodeId", node.unsigned(), "state", state(node)))
                .toList();
        return JsonText.fields("link", link.number(), "address", address(link.self()), "nodes", nodes);
    }

    private Map<String, Object> nodeFields(final NodeId node) {
        return JsonText.fields(
                "nodeId", node.unsigned(), "link", link.number(), "address", address(node), "mtu", link.mtuBytes());
    }
}
