/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.client.TotemicClient;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.process.JavaProcess;
import io.totemic.daemon.state.DataCommand;
import io.totemic.waits.Waits;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The first command of the README, as a process. */
@Tag("full")
final class DemoTest {

    private static final int NODES = 3;
    private static final Pattern ADDRESS = Pattern.compile("http://\\S+");
    private static final String LAST_LINE = "Ctrl-C ends";
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    Path directory;

    @Test
    void shouldPassItsChecksNameThePagesAndLeaveNoNodeBehind() throws Exception {
        final Path output = directory.resolve("output");
        final Process demo = new ProcessBuilder(JavaProcess.command(List.of(
                        "demo",
                        "--port",
                        String.valueOf(LoneNode.freeUdpPort()),
                        "--http-port",
                        String.valueOf(freeTcpPorts()))))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            final String story = awaitText(demo, output, LAST_LINE);
            final List<String> addresses =
                    ADDRESS.matcher(story).results().map(MatchResult::group).toList();
            final List<ProcessHandle> nodes = demo.children().toList();

            assertThat(story).contains("all checks passed", LAST_LINE);
            assertThat(addresses).hasSize(NODES + 1);
            for (final String page : addresses.subList(0, NODES)) {
                assertThat(get(page)).contains("<title>Totemic</title>");
            }
            assertThat(get(addresses.get(NODES))).contains("127.0.0.1", "127.0.0.2", "127.0.0.3");

            ProcessHandle.of(Long.parseLong(find("(?<=node 2  process )\\d+", story)))
                    .orElseThrow()
                    .destroyForcibly();
            assertThat(awaitText(demo, output, "node 2 has ended")).contains("node 2 has ended; Enter starts it again");
            demo.getOutputStream().write('\n');
            demo.getOutputStream().flush();
            assertThat(awaitText(demo, output, "as process")).contains("node 2 is started again");
            Waits.awaitUntil(() -> answers(addresses.get(1)));

            demo.destroy();

            assertThat(demo.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
            assertThat(demo.exitValue()).isEqualTo(ExitStatus.OK);
            assertThat(nodes).hasSizeGreaterThanOrEqualTo(NODES).noneMatch(ProcessHandle::isAlive);
        } finally {
            demo.descendants().forEach(ProcessHandle::destroyForcibly);
            demo.destroyForcibly();
        }
    }

    record Order(String item, int count) {}

    @Test
    @Tag("slow")
    void shouldStartKeepersThatServeClientsAndOperators() throws Exception {
        final Path output = directory.resolve("output");
        final int port = freeTcpPorts();
        final Process demo = new ProcessBuilder(JavaProcess.command(List.of(
                        "demo",
                        "--keepers",
                        "--port",
                        String.valueOf(LoneNode.freeUdpPort()),
                        "--http-port",
                        String.valueOf(port))))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            final String story = awaitText(demo, output, LAST_LINE);
            assertThat(story).contains("all checks passed", LAST_LINE);
            final String node = find("--node \\S+ --token-file \\S+", story);
            try (TotemicClient client = TotemicClient.builder("http://127.0.0.1:" + port)
                    .tokenFile(Path.of(find("/\\S+/client-token", story)))
                    .connect()) {
                client.map("orders", Long.class, Order.class).asMap().put(17L, new Order("tea", 2));
            }
            ProcessHandle.of(Long.parseLong(find("(?<=node 3  process )\\d+", story)))
                    .orElseThrow()
                    .destroyForcibly();
            Waits.awaitUntil(() -> data("list --json " + node).matches("(?s).*\"hasOnlyKeepers\": ?true.*"));
            assertThat(data("list " + node)).contains("orders").doesNotContain("only keepers have it open");

            assertThat(data("entries greetings " + node)).containsPattern("\nhello .* world");
            assertThat(data("entries orders " + node)).containsPattern("\n17 .*\"item\":\"tea\"");
            Waits.awaitUntil(() ->
                    data("backup " + directory.resolve("backup") + " " + node).contains(" bytes"));
            assertThat(data("verify " + directory.resolve("backup")))
                    .contains("totemic.map/greetings", "totemic.map/orders");

            demo.destroy();
            assertThat(demo.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
            assertThat(demo.exitValue()).isEqualTo(ExitStatus.OK);
        } finally {
            demo.descendants().forEach(ProcessHandle::destroyForcibly);
            demo.destroyForcibly();
        }
    }

    private static String find(final String pattern, final String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }

    private static String data(final String arguments) {
        final StringWriter text = new StringWriter();
        new CommandLine(new DataCommand())
                .setOut(new PrintWriter(text))
                .setErr(new PrintWriter(text))
                .execute(arguments.split(" "));
        return text.toString();
    }

    private static String awaitText(final Process demo, final Path output, final String text)
            throws IOException, InterruptedException {
        final long endNs = System.nanoTime() + LIMIT.toNanos();
        boolean hasEnded = false;
        while (!hasEnded
                && System.nanoTime() - endNs < 0
                && !Files.readString(output).contains(text)) {
            hasEnded = demo.waitFor(100, TimeUnit.MILLISECONDS);
        }
        return Files.readString(output);
    }

    private static boolean answers(final String page) {
        try (HttpClient http = HttpClient.newHttpClient()) {
            final HttpRequest request = HttpRequest.newBuilder(URI.create(page + "ready"))
                    .timeout(LIMIT)
                    .build();
            return http.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                    .handle((answer, failure) -> failure == null && answer.statusCode() == 200)
                    .join();
        }
    }

    private static String get(final String address) throws IOException, InterruptedException {
        final HttpRequest request =
                HttpRequest.newBuilder(URI.create(address)).timeout(LIMIT).build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .body();
    }

    /** The first of a row of free ports, below those that the kernel hands out. */
    private static int freeTcpPorts() {
        int row = 0;
        int port = 27_626;
        for (; row < NODES; port++) {
            try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                row = socket.isBound() ? row + 1 : 0;
            } catch (final IOException taken) {
                row = 0;
            }
        }
        return port - NODES;
    }
}
