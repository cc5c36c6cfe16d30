/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.AgreedRoster;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumExplanation;
import io.totemic.protocol.QuorumExplanation.Rule;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.QuorumStatus.Flag;
import io.totemic.protocol.QuorumStatus.Mode;
import io.totemic.protocol.QuorumStatus.Node;
import io.totemic.protocol.QuorumStatus.NodeState;
import io.totemic.protocol.RingId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class QuorumReportTest {

    private static final NodeId EAST = new NodeId(1);
    private static final NodeId WEST = new NodeId(12);
    private static final String DATE = "Mon May  4 10:11:12 2026";
    private static final ClusterNames CLUSTER =
            new ClusterNames(EAST, Map.of(EAST, "east", WEST, "Aachen"), Map.of(EAST, "10.0.0.1", WEST, "10.0.0.2"));

    @Test
    void shouldPrintWhatCorosyncPrintsWithAQuorumDevice() {
        final Set<Flag> device = Set.of(Flag.DEVICE_REGISTERED, Flag.DEVICE_ALIVE, Flag.DEVICE_CAST_VOTE);

        final ToolAnswer answer = answer(status(Rule.MAJORITY, 1, device, EAST, WEST));

        assertThat(answer.status()).isZero();
        assertThat(answer.output()).isEqualTo("""
                Quorum information
                ------------------
                Date:             Mon May  4 10:11:12 2026
                Quorum provider:  corosync_votequorum
                Nodes:            2
                Node ID:          1
                Ring ID:          1.2c
                Quorate:          Yes

                Votequorum information
                ----------------------
                Expected votes:   3
                Highest expected: 3
                Total votes:      3
                Quorum:           2 \s
                Flags:            Quorate Qdevice\s

                Membership information
                ----------------------
                    Nodeid      Votes    Qdevice Name
                         1          1    A,V,NMW east (local)
                        12          1    A,V,NMW Aachen
                         0          1            Qdevice
                """);
    }

    @Test
    void shouldReportTheLossOfQuorumInTheExitStatus() {
        final QuorumStatus status = status(Rule.BELOW_QUORUM, 0, Set.of(), EAST);

        final ToolAnswer answer = answer(status, "-s");

        assertThat(answer.status()).isEqualTo(2);
        assertThat(answer.output())
                .contains("Quorate:          No\n", "Quorum:           2 Activity blocked\nFlags:            \n");
        assertThat(answer(status, "-l").status()).isZero();
    }

    @Test
    void shouldPrintMembersAsRequested() {
        final QuorumStatus status = status(Rule.MAJORITY, 0, Set.of(), EAST, WEST);

        assertThat(answer(status, "-lpH", "-on").output()).isEqualTo("""

                Membership information
                ----------------------
                    Nodeid      Votes    Qdevice Name
                0x0000000c          1         NR Aachen
                0x00000001          1         NR east (local)
                """);
        assertThat(answer(status, "-l", "-i").output())
                .endsWith("         1          1 10.0.0.1 (local)\n        12          1 10.0.0.2\n");
    }

    @Test
    void shouldWriteJson() {
        assertThat(answer(status(Rule.MAJORITY, 0, Set.of(), EAST), "--json").output())
                .isEqualTo("{\"quorate\": true, \"nodeId\": 1, \"ringId\": \"1.2c\", \"expectedVotes\": 3, "
                        + "\"highestExpected\": 3, \"totalVotes\": 1, \"quorum\": 2, \"flags\": [\"Quorate\"], "
                        + "\"members\": [{\"nodeId\": 1, \"name\": \"east\", \"votes\": 1, \"device\": \"NR\", "
                        + "\"local\": true}]}\n");
        assertThat(JsonText.of("a\"b\\c\n")).isEqualTo("\"a\\\"b\\\\c\\u000a\"");
    }

    @Test
    void shouldListOnlyMembersWithoutAProvider() {
        final QuorumStatus status = status(Rule.NO_PROVIDER, 0, Set.of(), EAST);

        assertThat(UncountedReport.of(status, CLUSTER, QuorumRequest.parse(List.of("-l"))))
                .isEqualTo(ToolAnswer.of(
                        "\nMembership information\n----------------------\n    Nodeid Name\n         1 east\n"));
        assertThat(UncountedReport.of(status, CLUSTER, QuorumRequest.parse(List.of("-e", "3"))))
                .isEqualTo(ToolAnswer.failed("You cannot change expected votes, corosync is not using votequorum\n"));
    }

    private static ToolAnswer answer(final QuorumStatus status, final String... arguments) {
        final QuorumRequest.Show wanted = (QuorumRequest.Show) QuorumRequest.parse(List.of(arguments));
        return QuorumReport.of(status, CLUSTER, wanted, DATE);
    }

    private static QuorumStatus status(
            final Rule rule, final int deviceVotes, final Set<Flag> flags, final NodeId... members) {
        final QuorumExplanation explanation = new QuorumExplanation(
                rule, EAST, 3, members.length + deviceVotes, 2, deviceVotes, new TreeMap<>(), null);
        final List<Node> nodes = NodeSet.of(members).asList().stream()
                .map(each -> new Node(each, NodeState.MEMBER, 1, 3, flags))
                .toList();
        return new QuorumStatus(
                explanation.verdict(),
                new RingId(EAST, 0x2c),
                NodeSet.of(members),
                explanation,
                nodes,
                Set.of(Mode.EXPECTED_VOTES_TRACKING),
                AgreedRoster.NONE,
                List.of(),
                new QuorumStatus.Device("Qdevice", deviceVotes));
    }
}
