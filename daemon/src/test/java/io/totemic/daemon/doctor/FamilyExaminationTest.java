/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.config.WrittenKeys;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the doctor says about the addresses of a link. */
final class FamilyExaminationTest {

    private final StringWriter said = new StringWriter();
    private final Diagnosis diagnosis = new Diagnosis(new PrintWriter(said));

    @TempDir
    private Path root;

    @ParameterizedTest
    @CsvSource({"'', true", "ip_version: ipv6, true", "ip_version: ipv4-6, false", "transport: udp, false"})
    void shouldWarnIfANameLeadsToAnotherNetworkThanWithCorosync(final String line, final boolean isOther)
            throws IOException {
        final List<InetAddress> both =
                List.of(InetAddress.getAllByName("10.0.0.1")[0], InetAddress.getAllByName("fd00::1")[0]);

        FamilyExamination.of(diagnosis, WrittenKeys.of("totem {\n" + line + "\n}\n"))
                .examine(0, both.get(0), Map.of("n1", both));

        if (isOther) {
            assertThat(said.toString())
                    .contains("WARNING", "on link 0 Totemic uses 10.0.0.1, where Corosync uses fd00::1");
        } else {
            assertThat(said.toString()).isEmpty();
        }
    }

    private void examine(final String text) throws IOException {
        new NodeExamination(diagnosis, Files.writeString(root.resolve("corosync.conf"), text), new HostProcesses(root))
                .examine(1L);
    }

    private void examineSpareLink(final String own, final String other) throws IOException {
        examine("totem {\nversion: 2\nsecauth: off\n}\nsystem {\nstate_dir: " + root + "\n}\nnodelist {\n"
                + "node {\nnodeid: 1\nring0_addr: 127.0.0.1\nring1_addr: " + own + "\n}\n"
                + "node {\nnodeid: 2\nring0_addr: 127.0.0.2\nring1_addr: " + other + "\n}\n}\n");
    }

    @Test
    void shouldNameALinkWithBothFamilies() throws IOException {
        examineSpareLink("127.0.1.1", "::1");

        assertThat(said.toString())
                .containsPattern("OBSTACLE +ports +link 1 mixes IPv4 and IPv6")
                .doesNotContain("WARNING");
    }

    @Test
    void shouldNameAnAddressThatNoInterfaceHas() throws IOException {
        examineSpareLink("198.51.100.1", "198.51.100.2");

        assertThat(said.toString()).containsPattern("OBSTACLE +ports .*no interface of this host has 198.51.100.1");
    }

    @Test
    void shouldPrintTheNodelistForMembers() throws IOException {
        examine("totem {\nversion: 2\nsecauth: off\ninterface {\nmember {\nmemberaddr: n1\n}\n}\n}\n");

        assertThat(said.toString()).contains("\nnodelist {\n    node {\n        nodeid: 1\n        ring0_addr: n1\n");
    }
}
