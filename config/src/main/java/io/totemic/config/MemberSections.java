/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import io.totemic.protocol.codec.FrameLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The sections totem.interface.member, in which Corosync 1 and 2 list the nodes for the transport udpu. */
final class MemberSections {

    private final SectionValues totem;

    /** The addresses on each link, in the order of the file. */
    private final SortedMap<Integer, List<String>> links = new TreeMap<>();

    MemberSections(final SectionValues totem, final List<ConfSection> interfaces) {
        this.totem = totem;
        for (final ConfSection section : interfaces) {
            final String link = InterfaceSections.linkOf(section);
            if (link.matches("[0-7]")) {
                section.children().stream()
                        .filter(child -> child.path().equals("totem.interface.member"))
                        .flatMap(member -> member.entries().stream())
                        .filter(entry -> entry.name().equals("memberaddr"))
                        .limit(FrameLayout.PROCESSOR_COUNT_MAX)
                        .forEach(entry -> links.computeIfAbsent(Integer.valueOf(link), first -> new ArrayList<>())
                                .add(entry.value()));
            }
        }
    }

    boolean isEmpty() {
        return links.isEmpty();
    }

    /**
     * The lines of a nodelist with the same nodes. They keep the ids that Corosync derives from IPv4 addresses, because
     * Pacemaker knows them by these. Other nodes are numbered from 1.
     */
    List<String> asNodelist() {
        final List<String> lowest = links.get(links.firstKey());
        final boolean areIdsDerived = lowest.stream().allMatch(address -> NodeListSection.idFrom(address, totem) != 0);
        final List<String> lines = new ArrayList<>(List.of("nodelist {"));
        for (int node = 0; node < lowest.size(); node++) {
            lines.add("    node {");
            lines.add(
                    "        nodeid: " + (areIdsDerived ? NodeListSection.idFrom(lowest.get(node), totem) : node + 1));
            for (final int link : links.keySet()) {
                if (node < links.get(link).size()) {
                    lines.add(
                            "        ring" + link + "_addr: " + links.get(link).get(node));
                }
            }
            lines.add("    }");
        }
        lines.add("}");
        return lines;
    }
}
