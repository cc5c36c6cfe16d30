/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.daemon.node.RunningNode;
import io.totemic.daemon.notify.NotifydCommand;
import io.totemic.journal.NodeEvent;
import io.totemic.management.ManagementSettings;
import io.totemic.node.Instrumentation;
import io.totemic.spi.NodeServices;
import io.totemic.waits.Waits;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The command beside a real node. */
final class NotifydCommandTest {

    private final StringWriter out = new StringWriter();
    private final StringWriter errors = new StringWriter();

    @TempDir
    Path directory;

    private int run(final String... arguments) {
        return new CommandLine(new NotifydCommand())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(errors, true))
                .execute(arguments);
    }

    @Test
    void shouldReportUntilTheNodeEnds() throws Exception {
        final RunningNode node = RunningNode.start(
                LoneNode.config(directory, LoneNode.freeUdpPort()),
                LoneNode.SELF,
                ManagementSettings.at("127.0.0.1", 0),
                Instrumentation.NONE);
        final CompletableFuture<Integer> status = CompletableFuture.supplyAsync(
                () -> run("-fo", "--node", node.httpUrl().substring("http://".length())));
        awaitLine("127.0.0.1[1] is now quorate");

        NodeServices.of(node.totemic()).journal().add(new NodeEvent.ClientChanged(true, "0x1", 4711, "crm_mon"));
        NodeServices.of(node.totemic()).journal().add(new NodeEvent.ClientChanged(false, "0x1", 4711, "crm_mon"));
        awaitLine("127.0.0.1[1] 0x1.4711.crm_mon is now connected to corosync");
        awaitLine("127.0.0.1[1] 0x1.4711.crm_mon is now disconnected from corosync");

        node.stop();
        assertThat(status.get(1, TimeUnit.MINUTES)).isEqualTo(1);
        assertThat(out.toString()).endsWith("the node has ended, and so does notifyd\n");
    }

    private void awaitLine(final String line) {
        Waits.awaitUntil(() -> out.toString().contains(line + "\n"));
    }

    @ParameterizedTest
    @CsvSource({
        "-f, nothing would be reported",
        "-lo, requires -f",
        "-fs, snmptrap",
        "-fm127.0.0.1, snmptrap",
        "-fd, dbus-send",
        "-flx, Unknown option",
        "-h, ''"
    })
    void shouldEndWithOneIfItCannotDoWhatIsWanted(final String options, final String reason) {
        assertThat(run(options)).isEqualTo(1);
        assertThat(errors.toString()).contains(reason);
    }
}
