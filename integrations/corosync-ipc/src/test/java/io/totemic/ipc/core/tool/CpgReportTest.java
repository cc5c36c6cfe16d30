/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The output is that of Corosync 3.1.7. */
class CpgReportTest {

    private static final NodeId EAST = new NodeId(1);
    private static final NodeId WEST = new NodeId(12);

    @Test
    void shouldPrintMembersLikeCorosync() {
        assertThat(output()).isEqualTo("""
                Group Name\t       PID\t   Node ID
                attrd\\x00
                \t\t       815\t         1 (10.0.0.1)
                ö
                \t\t      4711\t         1 (10.0.0.1)
                \t\t       815\t        12 (10.0.0.2)
                """.replace("ö", "\\xFFFFFFC3\\xFFFFFFB6"));
        assertThat(output("-ed,")).isEqualTo("GRP_NAME,PID,NODEID\nattrd\0,815,1\nö,4711,1\nö,815,12\n");
    }

    @Test
    void shouldPrintOnlyNamesLikeCorosync() {
        assertThat(output("-ne")).isEqualTo("attrd\0\nö\n");
        assertThat(output("-n", "-d", "::", "-e")).isEqualTo("attrd\0:ö:\n");
    }

    @Test
    void shouldWriteJson() {
        assertThat(output("--json", "-n")).isEqualTo("[\"attrd\\u0000\", \"ö\"]\n");
        assertThat(output("--json"))
                .startsWith("[{\"group\": \"attrd\\u0000\", \"members\": "
                        + "[{\"nodeId\": 1, \"processId\": 815, \"address\": \"10.0.0.1\"}]}, ");
    }

    @Test
    void shouldRefuseMistakesLikeCorosync() {
        assertThat(CpgRequest.parse(List.of("-nx", "-h")))
                .isEqualTo(new CpgRequest.Answered(ToolAnswer.failed("corosync-cpgtool: invalid option -- 'x'\n")));
        assertThat(CpgRequest.parse(List.of("foo", "-h", "-x")))
                .isInstanceOfSatisfying(
                        CpgRequest.Answered.class,
                        help -> assertThat(help.answer().output())
                                .startsWith("corosync-cpgtool [-d delimiter] [-e] [-n] [-h]\n\nA tool"));
    }

    private static String output(final String... arguments) {
        final TreeMap<String, List<GroupMember>> groups = new TreeMap<>();
        groups.put("ö", List.of(GroupMember.ofProcess(EAST, 4711, 0), GroupMember.ofProcess(WEST, 815, 0)));
        groups.put("attrd\0", List.of(GroupMember.ofProcess(EAST, 815, 0)));
        final CpgRequest.Show wanted = (CpgRequest.Show) CpgRequest.parse(List.of(arguments));
        return CpgReport.of(groups, Map.of(EAST, "10.0.0.1", WEST, "10.0.0.2"), wanted)
                .output();
    }
}
