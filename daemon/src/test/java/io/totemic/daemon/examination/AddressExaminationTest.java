/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.examination;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.config.ConfigEdition;
import io.totemic.config.WrittenKeys;
import io.totemic.protocol.NodeId;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AddressExaminationTest {

    private final List<String> said = new ArrayList<>();
    private final Findings findings = finding -> said.add(finding.weight() + " " + finding.sentence());

    @ParameterizedTest
    @CsvSource({"'', true", "ip_version: ipv6, true", "ip_version: ipv4-6, false", "transport: udp, false"})
    void shouldWarnIfANameLeadsToAnotherNetworkThanWithCorosync(final String line, final boolean isOther)
            throws IOException {
        final List<InetAddress> both = List.of(InetAddress.ofLiteral("10.0.0.1"), InetAddress.ofLiteral("fd00::1"));

        FamilyExamination.of(findings, WrittenKeys.of("totem {\n" + line + "\n}\n"))
                .examine(0, both.get(0), Map.of("n1", both));

        assertThat(said)
                .hasSize(isOther ? 1 : 0)
                .allMatch(each -> each.matches("WARNING.*link 0 Totemic uses 10.0.0.1, where Corosync uses fd00::1.*"));
    }

    private void examineSpareLink(final String own, final String other) {
        final String text = "totem {\nversion: 2\nsecauth: off\n}\nnodelist {\n"
                + "node {\nnodeid: 1\nring0_addr: 127.0.0.1\nring1_addr: " + own + "\n}\n"
                + "node {\nnodeid: 2\nring0_addr: 127.0.0.2\nring1_addr: " + other + "\n}\n}\n";
        new AddressExamination(findings).examine(Path.of("conf"), ConfigEdition.of("conf", text), NodeId.of(1));
    }

    @Test
    void shouldNameALinkWithBothFamilies() {
        examineSpareLink("127.0.1.1", "::1");

        assertThat(said).singleElement().asString().startsWith("OBSTACLE link 1 mixes IPv4 and IPv6");
    }

    @Test
    void shouldNameTwoNodesAtOneAddressUnlessTheirPortsDiffer() {
        examineSpareLink("localhost", "127.0.0.1:5999");
        assertThat(said).noneMatch(each -> each.contains("same address"));

        examineSpareLink("localhost", "127.0.0.1");
        assertThat(said).anyMatch(each -> each.startsWith("OBSTACLE localhost and 127.0.0.1 are the same address"));
    }
}
