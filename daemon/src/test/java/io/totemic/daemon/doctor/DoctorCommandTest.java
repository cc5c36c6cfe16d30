/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.totemic.daemon.Daemon;
import io.totemic.daemon.LoneNode;
import io.totemic.daemon.examination.Examination;
import io.totemic.daemon.node.NodeStart;
import io.totemic.management.ManagementSettings;
import io.totemic.membership.StateFiles;
import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.TieBreaker;
import io.totemic.quorum.RosterFile;
import io.totemic.quorum.core.Identity;
import io.totemic.quorum.core.Roster;
import io.totemic.quorum.core.RosterRecord;
import io.totemic.quorum.core.TallyModes;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DoctorCommandTest {
    private final StringWriter said = new StringWriter();
    private final Diagnosis diagnosis = new Diagnosis(new PrintWriter(said));

    @TempDir
    private Path root;

    private Path write(final String name, final String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        return Files.writeString(root.resolve(name), text);
    }

    private Path config(final String totem, final int port) throws IOException {
        return write(
                "corosync.conf",
                "totem {\nversion: 2\n" + totem + "\ninterface {\nmcastport: " + port + "\n}\n}\n"
                        + "system {\nstate_dir: " + root.resolve("state") + "\n}\n"
                        + "totemic {\ndata_destination: multicast\n}\n"
                        + "nodelist {\nnode {\nnodeid: 1\nring0_addr: 127.0.0.1\nring1_addr: 127.0.1.1\n}\n}\n");
    }

    private void examine(final Path file, final Long nodeId) {
        new Examination(file, ManagementSettings.parse(NodeStart.DEFAULT_HTTP).access(), true)
                .inAdvance(nodeId, diagnosis)
                .ifPresent(new StartTrial(diagnosis, file, new HostProcesses(root))::examine);
    }

    @Test
    void shouldNameAnAddressThatNoInterfaceHas() throws IOException {
        final Path file = config("secauth: off", LoneNode.freeUdpPort());

        examine(Files.writeString(file, Files.readString(file).replace("127.0.0.1", "198.51.100.1")), 1L);

        assertThat(said.toString()).containsPattern("OBSTACLE +ports .*no interface of this host has 198.51.100.1");
    }

    @Test
    void shouldPrintTheNodelistForMembers() throws IOException {
        examine(
                write("old", "totem {\nversion: 2\nsecauth: off\ninterface {\nmember {\nmemberaddr: n1\n}\n}\n}\n"),
                1L);

        assertThat(said.toString()).contains("\nnodelist {\n    node {\n        nodeid: 1\n        ring0_addr: n1\n");
    }

    @Test
    void shouldAcceptAGoodNodeAndChangeNothing() throws IOException {
        examine(config("secauth: off", LoneNode.freeUdpPort()), null);

        assertThat(diagnosis.conclude()).as("%s", said).isZero();
        assertThat(said.toString()).containsPattern("WARNING +file .*ring1_addr.*\n +remedy: .*do not use multicast");
        assertThat(root.resolve("state")).doesNotExist();
    }

    @Test
    void shouldNameAllObstaclesAtOnce() throws IOException {
        write("state", "");
        final HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1);
        node.createContext("/cluster/capabilities", exchange -> {
            final byte[] body = "{'refused': {'3': 'node 3 is refused: it runs 0.5.0. Upgrade node 3'}}"
                    .replace('\'', '"')
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        node.start();
        try (DatagramSocket udp = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            final Path file = config("keyfile: " + root.resolve("absent"), udp.getLocalPort());

            assertThat(Daemon.commandLine("doctor")
                            .setOut(new PrintWriter(said))
                            .execute(
                                    "doctor",
                                    "-c",
                                    file.toString(),
                                    "--http",
                                    "127.0.0.1:" + node.getAddress().getPort()))
                    .isOne();
        } finally {
            node.stop(0);
        }
        for (final String finding : List.of(
                "key .*does not exist",
                "ports .*UDP.*used by java",
                "ports .*TCP.*used by java",
                "ring +node 3 is refused: it runs 0.5.0",
                "state .*not a directory")) {
            assertThat(said.toString()).containsPattern("OBSTACLE +" + finding + ".*\n +remedy: ");
        }
    }

    @Test
    void shouldWarnOfAWatchdogDeviceThatDoesNotExist() throws IOException {
        final Path file = config("secauth: off", LoneNode.freeUdpPort());
        Files.writeString(
                file, Files.readString(file) + "resources {\nwatchdog_device: " + write("device", "") + "\n}\n");
        examine(file, null);
        assertThat(said.toString()).doesNotContain("watchdog");

        Files.delete(root.resolve("device"));
        examine(file, null);
        assertThat(said.toString()).containsPattern("WARNING +watchdog .*device does not exist");
    }

    @ParameterizedTest
    @CsvSource({"'', 1", "provider: none, 0", "provider: corosync_votequorum, 0"})
    void shouldFailSeveralNodesWithoutAQuorumProvider(final String line, final int status) throws IOException {
        final Path file = config("secauth: off", LoneNode.freeUdpPort());
        final String second = "nodelist {\nnode {\nnodeid: 2\nring0_addr: 127.0.0.2\n}";
        Files.writeString(file, Files.readString(file).replace("nodelist {", second) + "quorum {\n" + line + "\n}\n");

        examine(file, 1L);

        assertThat(diagnosis.conclude()).as("%s", said).isEqualTo(status);
    }

    @Test
    void shouldNameTheLineOfAMistake() throws IOException {
        examine(config("token: soon", 5405), null);

        assertThat(said.toString()).containsPattern("OBSTACLE +file .*:3: totem.token");
    }

    @ParameterizedTest
    @CsvSource({"1.1.24, OBSTACLE", "2.0.3-5.el8, OBSTACLE", "2.0.4, ok", "3.0.0, ok", "unknown, WARNING"})
    void shouldFindWhatDoesNotBearTheSwitch(final String version, final String verdict) throws Exception {
        write("proc/7/comm", "sbd\n");
        write("sys/kernel/dlm/lvm_global/id", "1\n");
        Files.setPosixFilePermissions(
                write("usr/sbin/pacemakerd", "#!/bin/sh\necho Pacemaker " + version),
                PosixFilePermissions.fromString("rwx------"));

        new NeighbourExamination(diagnosis, root).examineNeighbours();

        assertThat(said.toString()).contains("OBSTACLE  sbd", "OBSTACLE  dlm").containsPattern(verdict + " +pacemaker");
    }

    @Test
    void shouldFindDamagedState() throws IOException {
        write("state/roster_1", "not a roster");

        examine(config("secauth: off", LoneNode.freeUdpPort()), null);

        assertThat(said.toString()).containsPattern("OBSTACLE +state .*roster_1");
    }

    /** Node 1 has stored a cluster with node 2, and its file leaves that node out. Only the tie-breaker may go on. */
    @ParameterizedTest
    @CsvSource({
        "false, LOWEST, 0, ok +state .*stored roster has nodes 1 2",
        "false, HIGHEST, 1, OBSTACLE +state .*will not count by it.*corosync-quorumtool -e 1",
        "true, NONE, 1, OBSTACLE +state .*will not count by it.*corosync-quorumtool -e 1"
    })
    void shouldSayBeforeTheStartWhetherTheFileWillCount(
            final boolean isTwoNode, final String decider, final int status, final String finding) throws IOException {
        final Path file = config("secauth: off\ncluster_name: shop", LoneNode.freeUdpPort());
        Files.writeString(file, Files.readString(file) + "quorum {\nprovider: corosync_votequorum\n}\n");
        final Path state = Files.createDirectories(root.resolve("state"));
        final TieBreaker tieBreaker = Map.of("LOWEST", TieBreaker.LOWEST, "HIGHEST", TieBreaker.HIGHEST)
                .getOrDefault(decider, TieBreaker.NONE);
        final Roster roster = new Roster(
                new TreeMap<>(Map.of(NodeId.of(1), 1, NodeId.of(2), 1)),
                2,
                new TallyModes(isTwoNode, true, false, tieBreaker, false, false));
        new RosterFile(StateFiles.in(state), NodeId.of(1))
                .write(
                        new RosterRecord(1, roster, Optional.empty(), new Identity(new ClusterId(7), 4, true, false)),
                        "shop");

        examine(file, null);

        assertThat(said.toString()).containsPattern(finding);
        assertThat(diagnosis.conclude()).isEqualTo(status);
        final StringWriter verified = new StringWriter();
        assertThat(Daemon.commandLine("state")
                        .setOut(new PrintWriter(verified, true))
                        .execute("state", "verify", state.toString(), "-c", file.toString()))
                .isEqualTo(status);
        assertThat(verified.toString()).contains("The configuration file has nodes 1, 1 expected votes");
    }

    @Test
    void shouldExamineAllLogsAndTheOptionsOfTheService() throws IOException {
        final Path file = config("secauth: off", LoneNode.freeUdpPort());
        Files.writeString(
                file,
                Files.readString(file) + "logging {\nlogger_subsys {\nsubsys: QUORUM\nto_logfile: yes\nlogfile: " + root
                        + "\n}\n}\n");
        write("etc/default/corosync", "OPTIONS=\"\"\n#JAVA_HOME=/a\nJAVA_HOME=/b\n");

        examine(file, null);
        new NeighbourExamination(diagnosis, root).examineServiceOptions();

        assertThat(said.toString()).contains("is a directory", "JAVA_HOME=/b").containsOnlyOnce("WARNING   service");
    }
}
