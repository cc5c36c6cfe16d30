/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.codec.FrameLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Section nodelist: validates each node, then the uniqueness of ids and addresses. Source: corosync.conf(5), nodelist.
 */
final class NodeListSection {

    private static final int LINKS = LinkConfig.LINKS_MAX;

    private static final int NODES_MAX = FrameLayout.PROCESSOR_COUNT_MAX;
    private static final long HIGH_BIT = 1L << 31;

    private final Findings findings;
    private final SectionValues totem;
    private final List<ConfSection> sections;
    private final List<SectionValues> nodes = new ArrayList<>();
    private final List<Integer> links;
    private final int link;

    NodeListSection(final Findings findings, final SectionValues totem, final List<ConfSection> sections) {
        this.findings = findings;
        this.totem = totem;
        this.sections = sections;
        for (final ConfSection section : sections) {
            nodes.add(SectionValues.of(findings, section.path(), List.of(section)));
        }
        final List<Integer> complete = IntStream.range(0, LINKS)
                .filter(each ->
                        nodes.stream().noneMatch(node -> addressOf(node, each).isEmpty()))
                .boxed()
                .toList();
        links = nodes.isEmpty() || complete.isEmpty() ? List.of(0) : complete;
        link = links.get(0);
    }

    /** The links on which all nodes have an address. */
    List<Integer> links() {
        return links;
    }

    /** The lowest of them. */
    int link() {
        return link;
    }

    /** Number of node sections, whether or not they are complete. */
    int count() {
        return nodes.size();
    }

    /** Whether a value of quorum_votes is invalid. If so, {@link #votes()} must not be called. */
    boolean hasBadVotes() {
        return nodes.stream().anyMatch(node -> node.isBad("quorum_votes"));
    }

    long votes() {
        return nodes.stream().mapToLong(node -> node.number("quorum_votes")).sum();
    }

    /** Reports duplicates and, if the file is intact, missing values. */
    void check(final boolean isIntact, final MemberSections members, final IntUnaryOperator portOfLink) {
        if (isIntact && nodes.isEmpty()) {
            reportEmpty(members);
        }
        links.forEach(this::noticeMixedFamilies);
        if (nodes.size() > NODES_MAX) {
            findings.problem(
                    sections.get(NODES_MAX).line(),
                    "nodelist",
                    "has " + nodes.size() + " nodes, must have at most " + NODES_MAX);
        }
        if (totem.isSet("clear_node_high_bit") && nodes.stream().allMatch(node -> node.isSet("nodeid"))) {
            totem.notice("clear_node_high_bit", "has no effect: no id is derived from an address");
        }
        final Map<Long, Integer> lineOfId = new TreeMap<>();
        final Map<String, Integer> lineOfAddress = new TreeMap<>();
        for (int position = 0; position < nodes.size(); position++) {
            final SectionValues node = nodes.get(position);
            if (isIntact) {
                checkComplete(node, sections.get(position).line());
            }
            final long id = idOf(node);
            if (id != 0) {
                final int line = node.isSet("nodeid")
                        ? node.line("nodeid")
                        : sections.get(position).line();
                if (!node.isSet("nodeid")) {
                    findings.notice(line, node.path("nodeid"), "is not set, so the address is used as the id: " + id);
                }
                reportTwice(line, node.path("nodeid"), Long.toString(id), lineOfId.putIfAbsent(id, line));
            }
            for (final int each : links) {
                final String key = addressKey(each);
                final NodeAddress parts = NodeAddress.of(node.text(key));
                if (!parts.hasValidHost()) {
                    findings.problem(
                            node.line(key),
                            node.path(key),
                            "is " + Place.shown(node.text(key)) + ", must be the name or the IP address of a host");
                } else if (!parts.hasValidPort()) {
                    findings.problem(
                            node.line(key),
                            node.path(key),
                            "is " + Place.shown(node.text(key)) + ", whose port must be 1.." + NodeAddress.PORT_MAX);
                }
                if (!node.text(key).isEmpty()) {
                    final String address = each + " " + parts.host().toLowerCase(Locale.ROOT) + " "
                            + parts.portOr(portOfLink.applyAsInt(each));
                    reportTwice(
                            node.line(key),
                            node.path(key),
                            node.text(key),
                            lineOfAddress.putIfAbsent(address, node.line(key)));
                }
            }
        }
    }

    private void reportEmpty(final MemberSections members) {
        if (members.isEmpty()) {
            findings.problem(
                    0,
                    "nodelist",
                    "has no node, must have a section for each node: nodes are not discovered by multicast."
                            + " List them here, or let an application take its nodes from DNS");
        } else {
            findings.problem(
                    0,
                    "nodelist",
                    "has no node, must have a section for each node: the sections member of Corosync 1 and 2"
                            + " are not read. Replace them by these lines on all hosts:",
                    members.asNodelist());
        }
    }

    /** Not a problem, although Corosync refuses such a file: a cluster may be running on its other links. */
    private void noticeMixedFamilies(final int number) {
        final String key = addressKey(number);
        final List<SectionValues> numeric = nodes.stream()
                .filter(node -> !familyOf(node.text(key)).isEmpty())
                .toList();
        for (final SectionValues node : numeric) {
            final SectionValues first = numeric.get(0);
            if (!familyOf(node.text(key)).equals(familyOf(first.text(key)))) {
                node.notice(
                        key,
                        "is an " + familyOf(node.text(key)) + " address, but line " + first.line(key) + " has an "
                                + familyOf(first.text(key)) + " address: link " + number + " cannot join these nodes");
            }
        }
    }

    /** IPv4 or IPv6; empty for a name. */
    private static String familyOf(final String text) {
        final String address = NodeAddress.hostOf(text);
        if (Ipv4.parse(address.replaceFirst("(?i)^::ffff:", "")).isPresent()) {
            return "IPv4";
        }
        return address.indexOf(':') < 0 ? "" : "IPv6";
    }

    private void checkComplete(final SectionValues node, final int line) {
        if (idOf(node) == 0 && !node.isBad("nodeid")) {
            findings.problem(line, node.path("nodeid"), "is not set, must be 1.." + NodeId.MAX);
        }
        final String key = addressKey(link);
        if (node.text(key).isEmpty()) {
            final boolean isWritten = node.isSet(key);
            findings.problem(
                    isWritten ? node.line(key) : line,
                    node.path(key),
                    (isWritten ? "is empty" : "is not set") + ", must be an IP address or a host name");
        }
    }

    /**
     * The configured id, or the one that Corosync derives from an IPv4 address with the transports udp and udpu; 0 if
     * there is neither.
     */
    private long idOf(final SectionValues node) {
        if (node.isSet("nodeid")) {
            return node.number("nodeid");
        }
        if (node.isBad("nodeid") || !totem.text("transport").startsWith("udp")) {
            return 0;
        }
        return idFrom(addressOf(node, link), totem);
    }

    /** The id that Corosync derives from an address; 0 unless that is a numeric IPv4 address. */
    static long idFrom(final String address, final SectionValues totem) {
        final long bits = Ipv4.parse(address).orElse(0);
        return totem.text("clear_node_high_bit").equals("yes") ? bits & ~HIGH_BIT : bits;
    }

    private void reportTwice(final int line, final String path, final String value, final Integer firstLine) {
        if (firstLine != null) {
            findings.problem(
                    line,
                    path,
                    "is " + Place.shown(value) + " as in line " + firstLine + ", must be unique in the nodelist");
        }
    }

    void noticeUnusedLinks(final boolean isMulticast) {
        for (final SectionValues node : nodes) {
            for (int each = 0; each < LINKS; each++) {
                final String key = addressKey(each);
                if (node.isSet(key) && !links.contains(each)) {
                    node.notice(key, "has no effect: not all nodes have an address on link " + each);
                } else if (node.isSet(key) && isMulticast && each != link) {
                    node.notice(key, "has no effect: multicast data uses only link " + link);
                }
            }
        }
    }

    /** Creates the settings. Must be called only if there are no problems. */
    NodeListConfig build() {
        final List<NodeConfig> built = new ArrayList<>();
        for (final SectionValues node : nodes) {
            int count = LINKS;
            while (count > 1 && addressOf(node, count - 1).isEmpty()) {
                count--;
            }
            final List<String> addresses = IntStream.range(0, count)
                    .mapToObj(each -> addressOf(node, each))
                    .toList();
            built.add(new NodeConfig(
                    NodeId.of(idOf(node)), node.text("name"), addresses, link, node.integer("quorum_votes")));
        }
        return new NodeListConfig(built);
    }

    private static String addressOf(final SectionValues node, final int link) {
        return node.text(addressKey(link));
    }

    private static String addressKey(final int link) {
        return "ring" + link + "_addr";
    }
}
