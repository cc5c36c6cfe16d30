/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.QuorumStatus;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Answers {@code corosync-quorumtool} on a cluster without a quorum provider, where no votes are counted. */
public final class UncountedReport {

    private UncountedReport() {}

    /** The answer to a call: the members are the only thing that it can print. */
    public static ToolAnswer of(final QuorumStatus status, final ClusterNames cluster, final QuorumRequest request) {
        if (request instanceof QuorumRequest.Show show) {
            return show.isWhole()
                    ? ToolAnswer.failed("Unable to start votequorum status tracking: CS_ERR_BAD_HANDLE\n")
                    : ToolAnswer.of(members(status.members().asList(), cluster, show.format()));
        }
        final String wanted = request instanceof QuorumRequest.SetVotes
                ? "change node votes"
                : request instanceof QuorumRequest.SetExpectedVotes
                        ? "change expected votes"
                        : "unregister quorum device";
        return ToolAnswer.failed("You cannot " + wanted + ", corosync is not using votequorum\n");
    }

    private static String members(final List<NodeId> members, final ClusterNames cluster, final QuorumFormat format) {
        if (format.isJson()) {
            return JsonText.of(Map.of(
                            "members", members.stream().map(NodeId::unsigned).toList()))
                    + "\n";
        }
        return members.stream()
                .map(member -> String.format("%10s %s\n", format.nodeId(member), cluster.name(member, format)))
                .collect(Collectors.joining(
                        "", "\nMembership information\n----------------------\n    Nodeid Name\n", ""));
    }
}
