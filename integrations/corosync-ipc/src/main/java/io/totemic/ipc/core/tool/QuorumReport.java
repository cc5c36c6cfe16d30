/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import io.totemic.ipc.core.PresentVotes;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.QuorumStatus.Flag;
import io.totemic.protocol.QuorumStatus.Mode;
import io.totemic.protocol.QuorumStatus.Node;
import io.totemic.protocol.QuorumStatus.NodeState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Prints the state of a cluster as {@code corosync-quorumtool} does. */
public final class QuorumReport {

    private static final int NOT_QUORATE = 2;
    private static final Comparator<Node> BY_NODE = Comparator.comparing(Node::node);

    private final QuorumStatus status;
    private final ClusterNames cluster;
    private final QuorumFormat format;
    private final Node self;
    private final PresentVotes votes;

    private QuorumReport(final QuorumStatus status, final ClusterNames cluster, final QuorumFormat format) {
        this.status = status;
        this.cluster = cluster;
        this.format = format;
        self = status.nodes().stream()
                .filter(each -> each.node().equals(cluster.self()))
                .findFirst()
                .orElseThrow();
        votes = PresentVotes.of(status, self);
    }

    /**
     * The answer to a call.
     *
     * @param status a decision that is not pending
     * @param date the current time as {@code ctime} writes it
     */
    public static ToolAnswer of(
            final QuorumStatus status, final ClusterNames cluster, final QuorumRequest.Show wanted, final String date) {
        final QuorumReport report = new QuorumReport(status, cluster, wanted.format());
        final int exitStatus = !wanted.isWhole() || status.verdict().isQuorate() ? 0 : NOT_QUORATE;
        if (wanted.format().isJson()) {
            return new ToolAnswer(JsonText.of(report.fields(wanted.isWhole())) + "\n", "", exitStatus);
        }
        return new ToolAnswer(
                (wanted.isWhole() ? report.decision(date) : "") + "\n" + report.members(), "", exitStatus);
    }

    private String decision(final String date) {
        final boolean isQuorate = status.verdict().isQuorate();
        return title("Quorum information")
                + line("Date", date)
                + line("Quorum provider", "corosync_votequorum")
                + line("Nodes", status.members().size())
                + line("Node ID", format.nodeId(cluster.self()))
                + line("Ring ID", ringId())
                + line("Quorate", isQuorate ? "Yes" : "No")
                + "\n"
                + title("Votequorum information")
                + line("Expected votes", self.expectedVotes())
                + line("Highest expected", votes.highestExpected())
                + line("Total votes", votes.total())
                + line("Quorum", status.verdict().quorum() + " " + (isQuorate ? " " : "Activity blocked"))
                + line("Flags", flags().stream().map(flag -> flag + " ").collect(Collectors.joining()));
    }

    private static String title(final String text) {
        return text + "\n" + "-".repeat(text.length()) + "\n";
    }

    private static String line(final String label, final Object value) {
        return String.format("%-18s%s\n", label + ":", value);
    }

    private String ringId() {
        return Integer.toHexString(status.ringId().representative().value()) + "."
                + Long.toHexString(status.ringId().seq());
    }

    private List<String> flags() {
        final Set<Mode> modes = status.modes();
        final List<String> flags = new ArrayList<>();
        add(flags, "2Node", modes.contains(Mode.TWO_NODE));
        add(flags, "Quorate", status.verdict().isQuorate());
        add(flags, "WaitForAll", modes.contains(Mode.WAIT_FOR_ALL));
        add(flags, "LastManStanding", modes.contains(Mode.LAST_MAN_STANDING));
        add(flags, "AutoTieBreaker", modes.contains(Mode.AUTO_TIE_BREAKER));
        add(flags, "AllowDownscale", modes.contains(Mode.ALLOW_DOWNSCALE));
        add(flags, "Qdevice", hasDevice(self));
        return flags;
    }

    private static void add(final List<String> flags, final String flag, final boolean isSet) {
        if (isSet) {
            flags.add(flag);
        }
    }

    private String members() {
        final List<Node> members = listed();
        final boolean withDevice = format.isParsable() || members.stream().anyMatch(QuorumReport::hasDevice);
        final StringBuilder text = new StringBuilder(title("Membership information"));
        text.append("    Nodeid      Votes ")
                .append(withDevice ? "   Qdevice " : "")
                .append("Name\n");
        for (final Node member : members) {
            text.append(String.format("%10s %10s ", format.nodeId(member.node()), member.votes()))
                    .append(withDevice ? String.format("%10s ", deviceState(member)) : "")
                    .append(name(member.node()))
                    .append(member.equals(self) ? " (local)\n" : "\n");
        }
        if (hasDevice(self)) {
            final int deviceVotes = status.device().votes();
            final boolean isCasting = self.flags().contains(Flag.DEVICE_CAST_VOTE);
            text.append(String.format(
                    "%10s %10s %10s %s%s\n",
                    0,
                    isCasting ? deviceVotes : 0,
                    "",
                    status.device().name(),
                    isCasting ? "" : " (votes " + deviceVotes + ")"));
        }
        return text.toString();
    }

    private List<Node> listed() {
        return status.nodes().stream()
                .filter(each -> each.state() == NodeState.MEMBER)
                .sorted(format.isByName() ? Comparator.comparing(each -> name(each.node())) : BY_NODE)
                .toList();
    }

    private static boolean hasDevice(final Node node) {
        return node.flags().contains(Flag.DEVICE_REGISTERED);
    }

    private static String deviceState(final Node node) {
        final Set<Flag> flags = node.flags();
        return hasDevice(node)
                ? (flags.contains(Flag.DEVICE_ALIVE) ? "A," : "NA,")
                        + (flags.contains(Flag.DEVICE_CAST_VOTE) ? "V," : "NV,")
                        + (flags.contains(Flag.DEVICE_MASTER_WINS) ? "MW" : "NMW")
                : "NR";
    }

    private String name(final NodeId node) {
        return cluster.name(node, format);
    }

    private Map<String, Object> fields(final boolean isWhole) {
        final Map<String, Object> fields = new LinkedHashMap<>();
        if (isWhole) {
            fields.put("quorate", status.verdict().isQuorate());
            fields.put("nodeId", cluster.self().unsigned());
            fields.put("ringId", ringId());
            fields.put("expectedVotes", self.expectedVotes());
            fields.put("highestExpected", votes.highestExpected());
            fields.put("totalVotes", votes.total());
            fields.put("quorum", status.verdict().quorum());
            fields.put("flags", flags());
        }
        fields.put("members", listed().stream().map(this::fields).toList());
        return fields;
    }

    private Map<String, Object> fields(final Node member) {
        final Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("nodeId", member.node().unsigned());
        fields.put("name", name(member.node()));
        fields.put("votes", member.votes());
        fields.put("device", deviceState(member));
        fields.put("local", member.equals(self));
        return fields;
    }
}
