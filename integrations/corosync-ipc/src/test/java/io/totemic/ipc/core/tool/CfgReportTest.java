/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CfgReportTest {

    private static final NodeId EAST = new NodeId(1);
    private static final NodeId WEST = new NodeId(12);
    private static final NodeId ABSENT = new NodeId(-1);

    @Test
    void shouldPrintWhatCorosyncPrints() {
        final List<ClusterLink> link = link("knet");

        assertThat(CfgReport.links(link, new CfgRequest.ShowLinks(false, false)))
                .isEqualTo(ToolAnswer.of("""
                Local node ID 1, transport knet
                LINK ID 2 udp
                \taddr\t= 10.0.0.1
                \tstatus:
                \t\tnodeid:          1:\tlocalhost
                \t\tnodeid:         12:\tconnected
                \t\tnodeid: 4294967295:\tdisconnected
                """));
        assertThat(CfgReport.nodes(link, new CfgRequest.ShowNodes(false))).isEqualTo(ToolAnswer.of("""
                Local node ID 1, transport knet
                nodeid: 12 reachable
                   LINK: 2 udp (10.0.0.1->10.0.0.2) enabled connected mtu: 1500

                """));
        assertThat(CfgReport.address(link, new CfgRequest.ShowAddress(12, false)))
                .isEqualTo(ToolAnswer.of("10.0.0.2\n"));
        assertThat(CfgReport.address(link, new CfgRequest.ShowAddress(-2, false)))
                .isEqualTo(ToolAnswer.failed("Could not get node address for nodeid -2\n"));
    }

    @Test
    void shouldNameNoProtocolForOtherTransports() {
        assertThat(CfgReport.links(link("udpu"), new CfgRequest.ShowLinks(true, false)))
                .isEqualTo(ToolAnswer.of("""
                        Local node ID 1, transport udpu
                        LINK ID 2\s
                        \taddr\t= 10.0.0.1
                        \tstatus\t= n31
                        """));
    }

    @Test
    void shouldShowALinkThatIsDownBesideOneThatIsUp() {
        final List<ClusterLink> links = List.of(
                link("knet").get(0),
                new ClusterLink(
                        EAST,
                        "knet",
                        3,
                        new TreeMap<>(Map.of(EAST, "10.1.0.1", WEST, "10.1.0.2")),
                        NodeSet.of(EAST),
                        Map.of(WEST, 1216)));

        assertThat(CfgReport.links(links, new CfgRequest.ShowLinks(true, false)).output())
                .endsWith("n31\nLINK ID 3 udp\n\taddr\t= 10.1.0.1\n\tstatus\t= n1\n");
        assertThat(CfgReport.nodes(links, new CfgRequest.ShowNodes(false)).output())
                .endsWith("connected mtu: 1500\n   LINK: 3 udp (10.1.0.1->10.1.0.2) enabled mtu: 1216\n\n");
        assertThat(CfgReport.address(links, new CfgRequest.ShowAddress(12, false))
                        .output())
                .isEqualTo("10.0.0.2 10.1.0.2\n");
    }

    @Test
    void shouldWriteJson() {
        final List<ClusterLink> link = link("knet");

        assertThat(CfgReport.links(link, new CfgRequest.ShowLinks(false, true)).output())
                .isEqualTo("{\"nodeId\": 1, \"transport\": \"knet\", \"links\": [{\"link\": 2, "
                        + "\"address\": \"10.0.0.1\", \"nodes\": [{\"nodeId\": 1, \"state\": \"localhost\"}, "
                        + "{\"nodeId\": 12, \"state\": \"connected\"}, "
                        + "{\"nodeId\": 4294967295, \"state\": \"disconnected\"}]}]}\n");
        assertThat(CfgReport.nodes(link, new CfgRequest.ShowNodes(true)).output())
                .isEqualTo("{\"nodeId\": 1, \"transport\": \"knet\", \"nodes\": "
                        + "[{\"nodeId\": 12, \"link\": 2, \"address\": \"10.0.0.2\", \"mtu\": 1500}]}\n");
        assertThat(CfgReport.address(link, new CfgRequest.ShowAddress(12, true)).output())
                .isEqualTo("{\"nodeId\": 12, \"addresses\": [\"10.0.0.2\"]}\n");
    }

    private static List<ClusterLink> link(final String transport) {
        return List.of(new ClusterLink(
                EAST,
                transport,
                2,
                new TreeMap<>(Map.of(EAST, "10.0.0.1", WEST, "10.0.0.2", ABSENT, "10.0.0.3")),
                NodeSet.of(EAST, WEST),
                Map.of(WEST, 1500)));
    }
}
