/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** What {@code corosync-cpgtool} prints about groups and their members. */
public final class CpgReport {

    private final Map<NodeId, String> addresses;
    private final CpgRequest.Show wanted;

    private CpgReport(final Map<NodeId, String> addresses, final CpgRequest.Show wanted) {
        this.addresses = addresses;
        this.wanted = wanted;
    }

    /**
     * The answer to a request for all groups.
     *
     * @param groups the members of each group
     * @param addresses the numeric address of each node
     */
    public static ToolAnswer of(
            final SortedMap<String, List<GroupMember>> groups,
            final Map<NodeId, String> addresses,
            final CpgRequest.Show wanted) {
        final CpgReport report = new CpgReport(addresses, wanted);
        return ToolAnswer.of(
                wanted.isJson()
                        ? report.json(groups)
                        : wanted.isNamesOnly() ? report.names(groups) : report.members(groups));
    }

    private String names(final SortedMap<String, List<GroupMember>> groups) {
        final boolean isOneLine = !wanted.delimiter().isEmpty();
        final StringBuilder text = new StringBuilder();
        groups.keySet().forEach(group -> text.append(name(group)).append(isOneLine ? wanted.delimiter() : "\n"));
        return text.append(isOneLine ? "\n" : "").toString();
    }

    private String members(final SortedMap<String, List<GroupMember>> groups) {
        final String delimiter = wanted.delimiter();
        final boolean isTable = delimiter.isEmpty();
        final StringBuilder text = new StringBuilder(
                isTable
                        ? String.format("Group Name\t%10s\t%10s\n", "PID", "Node ID")
                        : "GRP_NAME" + delimiter + "PID" + delimiter + "NODEID\n");
        groups.forEach((group, members) -> {
            text.append(isTable ? name(group) + "\n" : "");
            for (final GroupMember member : members) {
                text.append(
                        isTable
                                ? String.format(
                                        "\t\t%10d\t%10s (%s)\n", member.processId(), member.node(), address(member))
                                : name(group) + delimiter + member.processId() + delimiter + member.node() + "\n");
            }
        });
        return text.toString();
    }

    private String json(final SortedMap<String, List<GroupMember>> groups) {
        final List<Object> listed = new ArrayList<>();
        groups.forEach((group, members) -> listed.add(
                wanted.isNamesOnly()
                        ? group
                        : JsonText.fields(
                                "group",
                                group,
                                "members",
                                members.stream().map(this::fields).toList())));
        return JsonText.of(listed) + "\n";
    }

    private Map<String, Object> fields(final GroupMember member) {
        return JsonText.fields(
                "nodeId", member.node().unsigned(), "processId", member.processId(), "address", address(member));
    }

    private String name(final String group) {
        return wanted.isEscaped() ? PrintableText.of(group.getBytes(StandardCharsets.UTF_8)) : group;
    }

    private String address(final GroupMember member) {
        return addresses.getOrDefault(member.node(), "");
    }
}
