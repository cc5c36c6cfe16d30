/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.protocol.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files of Corosync 1 and 2, and of editors with other line ends. */
final class OldFilesTest {

    private static String withMembers(final String totem, final String... links) {
        final StringBuilder text =
                new StringBuilder("totem {\nversion: 2\nsecauth: off\ntransport: udpu\n" + totem + "\n");
        for (int link = 0; link < links.length; link++) {
            text.append("interface {\nringnumber: ").append(link).append('\n');
            for (final String address : links[link].split(" ")) {
                text.append("member {\nmemberaddr: ").append(address).append("\n}\n");
            }
            text.append("}\n");
        }
        return text + "}\n" + Texts.PROVIDER;
    }

    private static List<NodeConfig> nodesAfterCorrection(final String text) {
        final List<ConfigProblem> problems = CorosyncConfParser.parse("f", text).problems();
        assertThat(problems).hasSize(1);
        return ClusterConfig.fromText(text + String.join("\n", problems.get(0).correction()))
                .nodeList()
                .nodes();
    }

    @Test
    void shouldPrintTheNodelistThatReplacesMembers() {
        assertThatThrownBy(() -> ClusterConfig.fromText(withMembers("", "10.77.0.1 10.77.0.2")))
                .hasMessage("""
                        corosync.conf: nodelist has no node, must have a section for each node: the sections member \
                        of Corosync 1 and 2 are not read. Replace them by these lines on all hosts:
                        nodelist {
                            node {
                                nodeid: 172818433
                                ring0_addr: 10.77.0.1
                            }
                            node {
                                nodeid: 172818434
                                ring0_addr: 10.77.0.2
                            }
                        }""");
    }

    @Test
    void shouldKeepTheRingsAndTheIdsOfMembers() {
        assertThat(nodesAfterCorrection(
                        withMembers("clear_node_high_bit: yes", "192.168.0.1 192.168.0.2", "10.0.0.1 10.0.0.2")))
                .containsExactly(
                        new NodeConfig(NodeId.of(0x40A80001), "", List.of("192.168.0.1", "10.0.0.1"), 0, 1),
                        new NodeConfig(NodeId.of(0x40A80002), "", List.of("192.168.0.2", "10.0.0.2"), 0, 1));
    }

    @Test
    void shouldNumberMembersThatHaveNames() {
        assertThat(nodesAfterCorrection(withMembers("", "n1 10.0.0.2")))
                .extracting(NodeConfig::nodeId)
                .containsExactly(NodeId.of(1), NodeId.of(2));
    }

    @Test
    void shouldSayWhatReplacesThingsOfOldVersions() {
        assertThatThrownBy(() -> ClusterConfig.fromText(
                        withMembers("transport: udp", "").replaceAll("member \\{[^}]*}", "mcastaddr: 239.255.1.1")))
                .hasMessageContainingAll("not discovered by multicast", "List them here", "from DNS");
        assertThatThrownBy(() -> ClusterConfig.fromText(Texts.cluster(2, "transport: iba")))
                .hasMessageContaining("IPoIB");
        assertThatThrownBy(() -> ClusterConfig.fromText(Texts.cluster(2) + "quorum {\nprovider: quorum_cman\n}\n"))
                .hasMessageContaining("corosync_votequorum replaces CMAN");
        assertThat(CorosyncConfParser.parse("f", "<?xml version=\"1.0\"?>\n<cluster name=\"a\">\n</cluster>\n")
                        .problems())
                .singleElement()
                .asString()
                .contains("cluster.conf of CMAN", "corosync_votequorum");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\r", "\r\n", "\r\r\n"})
    void shouldReadOtherLineEndsWithTheSameLineNumbers(final String end) {
        final String text =
                "# " + "x".repeat(509) + "\n\n" + Texts.cluster(2, "tokn: 1", "token: 5000") + Texts.PROVIDER;
        final String other = text.replace("\n", end);

        assertThat(ClusterConfig.fromText(other)).isEqualTo(ClusterConfig.fromText(text));
        assertThat(WrittenKeys.of(other)).isEqualTo(WrittenKeys.of(text));
        assertThat(ClusterConfig.fromText(other + "totem {\nconsensus: 9000\n}\n")
                        .totem()
                        .consensusMs())
                .as("lines that a script has appended")
                .isEqualTo(9000);
    }

    /** The start and {@code --check} print this report. */
    @Test
    void shouldReportTheNodelistThatReplacesTheMembers() {
        final ParsedConfig parsed = CorosyncConfParser.parse(
                "old.conf", "totem {\nversion: 2\ninterface {\nmember {\nmemberaddr: 127.0.0.1\n}\n}\n}\n");
        assertThat(String.join("\n", parsed.report()))
                .containsSubsequence("Replace them by these lines", "nodelist {", "ring0_addr: 127.0.0.1");
    }
}
