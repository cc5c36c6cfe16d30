/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command, with a server that answers as a node does, and without one. */
final class StatusClientTest {

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

    @TempDir
    Path directory;

    @Test
    void shouldPrintThePageAndExitByItsLevel() throws Exception {
        assertThat(runWith("HTTP/1.1 200 OK\r\nTotemic-Level: ok\r\nServer: x\r\n\r\nall is well …\n"))
                .isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("all is well …\n");
        assertThat(runWith("HTTP/1.1 200 OK\r\nTotemic-Level: warning\r\n\r\nwell\n"))
                .isEqualTo(1);
        assertThat(runWith("HTTP/1.1 200 OK\r\nTotemic-Level: critical\r\n\r\nwell\n"))
                .isEqualTo(2);
        assertThat(runWith("HTTP/1.1 200 OK\r\n\r\nwell\n")).isEqualTo(3);
    }

    @Test
    void shouldTakeAValueAfterAnEqualsSign() {
        final List<String> arguments = List.of("--node=127.0.0.1:1", "--config=" + directory.resolve("a=b"));

        assertThat(StatusClient.run(
                        arguments,
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(errors, true, StandardCharsets.UTF_8)))
                .isEqualTo(3);
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("no node answers at 127.0.0.1:1", "a=b");
    }

    @Test
    void shouldSayWhatTheNodeAnswersIfItIsNoStatus() throws Exception {
        assertThat(runWith("HTTP/1.1 503 Service Unavailable\r\n\r\nthe ring loop did not answer"))
                .isEqualTo(3);
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("the ring loop did not answer");
        assertThat(runWith("SSH-2.0\r\n")).isEqualTo(3);
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("it does not speak HTTP");
    }

    @Test
    void shouldReadTheConfigurationAndTheLogIfNoNodeAnswers() throws Exception {
        final Path log = Files.writeString(directory.resolve("node.log"), "first\n".repeat(20) + "FATAL: the reason\n");
        final Path config = Files.writeString(directory.resolve("corosync.conf"), """
                totem {
                    version: 2
                    cluster_name: orders
                    secauth: off
                }
                nodelist {
                    node {
                        nodeid: 1
                        name: db1
                        ring0_addr: 10.0.0.1
                    }
                }
                logging {
                    to_logfile: yes
                    logfile: %s
                }
                """.formatted(log));
        final int port = freePort();

        assertThat(run("--node", "127.0.0.1:" + port, "--config", config.toString()))
                .isEqualTo(3);
        assertThat(out.toString(StandardCharsets.UTF_8))
                .startsWith("no node answers at 127.0.0.1:" + port + ": Connection refused")
                .contains("\n  cluster orders:\n    node 1 (db1) at 10.0.0.1\n")
                .endsWith("  first\n  FATAL: the reason\n");
        assertThat(out.toString(StandardCharsets.UTF_8).lines().filter("  first"::equals))
                .hasSize(7);
    }

    @Test
    void shouldNotExplainTheFileOfThisHostForANodeThatWasNamed() throws Exception {
        assertThat(run("--node", "127.0.0.1:" + freePort())).isEqualTo(3);
        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains("no node answers")
                .doesNotContain("corosync.conf");
    }

    @Test
    void shouldSayWhatIsWrongWithTheConfiguration() throws Exception {
        final Path config = Files.writeString(directory.resolve("corosync.conf"), "totem {\n    version: 9\n}\n");

        assertThat(run("--node", "127.0.0.1:" + freePort(), "-c", config.toString()))
                .isEqualTo(3);
        assertThat(out.toString(StandardCharsets.UTF_8).replaceAll("\\s+", " "))
                .contains("totem.version", "so a node cannot start with this file");
        assertThat(run("--node", "127.0.0.1:" + freePort(), "-c", directory + "/none"))
                .isEqualTo(3);
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("there is no such file");
    }

    @Test
    void shouldRefuseWrongArguments() {
        for (final List<String> wrong :
                List.of(List.of("--jsn"), List.of("--node"), List.of("--node", "db1"), List.of("--node", ":99999"))) {
            errors.reset();
            assertThat(run(wrong.toArray(String[]::new))).as("%s", wrong).isEqualTo(3);
            assertThat(errors.toString(StandardCharsets.UTF_8)).contains("usage: totemic status");
        }
        assertThat(run("--help")).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).startsWith("usage:");
    }

    private int runWith(final String response) throws Exception {
        try (ServerSocket node = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            final CompletableFuture<Void> served = CompletableFuture.runAsync(() -> {
                try (Socket request = node.accept()) {
                    request.getInputStream().read();
                    request.getInputStream().skipNBytes(request.getInputStream().available());
                    request.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
                } catch (final IOException broken) {
                    throw new AssertionError(broken);
                }
            });
            final int status = run("--node", "127.0.0.1:" + node.getLocalPort(), "--config", directory + "/none");
            served.get();
            return status;
        }
    }

    private int run(final String... arguments) {
        out.reset();
        return StatusClient.run(
                new ArrayList<>(List.of(arguments)),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(errors, true, StandardCharsets.UTF_8));
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
