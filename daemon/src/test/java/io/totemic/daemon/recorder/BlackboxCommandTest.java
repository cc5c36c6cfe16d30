/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.recorder;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.daemon.Daemon;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.RegularMessage;
import io.totemic.simulation.trace.TraceCheck;
import io.totemic.simulation.trace.TraceReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Two lives of a node, of which the first one was killed. */
final class BlackboxCommandTest {

    private static final String TIME = "[A-Z][a-z]{2} \\d\\d \\d\\d:\\d\\d:\\d\\d\\.\\d{3}";
    private static final NodeId SELF = NodeId.of(3);
    private static final RingId RING = new RingId(SELF, 0x1c);

    @TempDir
    private Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeEach
    void record() throws IOException, InterruptedException {
        live("first");
        final Path killed = Recording.filesIn(directory).get(0);
        final byte[] content = Files.readAllBytes(killed);
        // The last line of a killed process may be half written.
        final int end = new String(content, StandardCharsets.ISO_8859_1).indexOf(" end");
        content[end + 1] = 0;
        Files.write(killed, content);
        Thread.sleep(2);
        live("second");
    }

    private void live(final String name) {
        final FlightRecorder recorder = FlightRecorder.start(directory, SELF, "demo");
        recorder.configurationDelivered(
                new RegularConfiguration(RING, NodeSet.of(SELF), NodeSet.of(SELF), Level.CURRENT));
        recorder.logged(false, () -> "notice  [MAIN  ] " + name);
        for (int seq = 1; seq <= 3; seq++) {
            recorder.delivered(new RegularMessage(SELF, seq, 0, RING, false, false, new byte[0]));
        }
        recorder.close();
    }

    @Test
    void shouldPrintTheLogOfAllLives() {
        assertThat(blackbox("--state-directory", directory.toString())).isEqualTo(ExitStatus.OK);

        final List<String> lines = out.toString().lines().toList();
        assertThat(lines).hasSize(6);
        assertThat(lines.get(0))
                .matches("Node 3 of cluster demo, started " + TIME + ", killed or crashed after " + TIME);
        assertThat(lines.get(1)).matches(TIME + " notice  \\[MAIN  ] first");
        assertThat(lines.get(3)).matches("Node 3 of cluster demo, started " + TIME + ", stopped");
        assertThat(lines.get(4)).matches(TIME + " notice  \\[MAIN  ] second");
    }

    @Test
    void shouldPrintFramesOfTheLastLife() {
        assertThat(blackbox("--state-directory", directory.toString(), "--frames", "--lives", "1"))
                .isEqualTo(ExitStatus.OK);

        assertThat(out.toString())
                .doesNotContain("first")
                .contains("frame   [TOTEM ] delivered 1 and the next 2 of node 3 on ring 3.1c");
    }

    @Test
    void shouldPrintATraceThatCanBeChecked() throws IOException {
        final List<String> arguments = new ArrayList<>(List.of("--trace"));
        Recording.filesIn(directory).forEach(file -> arguments.add(file.toString()));
        // The same ring in two lives would be a violation.
        arguments.remove(1);
        assertThat(blackbox(arguments.toArray(String[]::new))).isEqualTo(ExitStatus.OK);
        final Path trace = Files.writeString(directory.resolve("trace"), out.toString());

        final var run = TraceReader.read(List.of(trace));
        assertThat(TraceCheck.skipped(run).toString()).contains("V1 ViewAlgebra");
        assertThat(TraceCheck.violations(run).toString())
                .contains("E1b NoInvention: 3#1 delivered 3.1c:1 of 3, which nobody originated");
    }

    @Test
    void shouldSayWhereThereIsNoRecord() throws IOException {
        final Path empty = Files.createDirectory(directory.resolve("empty"));

        assertThat(blackbox("--state-directory", empty.toString())).isEqualTo(ExitStatus.FAILED);
        assertThat(err.toString()).startsWith("totemic blackbox: there is no record in [" + empty + "]");
        assertThat(blackbox(Files.writeString(directory.resolve("other"), "x").toString()))
                .isEqualTo(ExitStatus.FAILED);
        assertThat(err.toString()).contains("other is not a file of a flight recorder");
    }

    private int blackbox(final String... options) {
        final List<String> arguments = new ArrayList<>(List.of("blackbox"));
        arguments.addAll(List.of(options));
        return execute(arguments.toArray(String[]::new));
    }

    private int execute(final String... arguments) {
        final CommandLine commandLine = Daemon.commandLine();
        commandLine.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
        return commandLine.execute(arguments);
    }
}
