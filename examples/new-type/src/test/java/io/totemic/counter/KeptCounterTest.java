/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.counter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.totemic.daemon.Daemon;
import io.totemic.waits.Waits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A real keeper that has this module on its class path, used by curl, the shell and a browser. */
@Tag("slow")
@Timeout(180)
final class KeptCounterTest {

    private static final String ADDRESS = "127.0.0.1:7726";
    private static final String TOKEN = "a-token-for-clients";
    private static final int DRIVER_PORT = 7727;
    private static final String BROWSER = """
            {'capabilities': {'alwaysMatch': {'goog:chromeOptions': {'args': [
                '--headless', '--no-sandbox', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1']}}}}
            """;

    @TempDir
    private Path directory;

    private Process keeper;

    @Test
    void shouldBeKeptListedShownMeteredAndBackedUp() throws Exception {
        assumeTrue(Files.exists(Path.of("/usr/bin/chromedriver")), "needs Chromium and its driver");
        Files.copy(Path.of("corosync.conf"), directory.resolve("corosync.conf"));
        writeSecret("clients", TOKEN + " name=admin write=*");
        writeSecret("operators", "a-token-for-operators");
        start();

        assertThat(call("increment", "{'counter': 'visits'}")).contains("NO_SUCH_STATE");
        assertThat(call("increment", "{'counter': 'visits', 'create': true, 'by': 41}"))
                .contains("\"value\":41");
        assertThat(run(totemic("data list --node " + ADDRESS))).containsPattern("visits +counter .*value=41");
        assertThat(run(totemic("status --node " + ADDRESS))).contains("counter visits");
        assertThat(get("/metrics")).containsPattern("totemic_counter_value\\{.*counter/visits.*} 41");
        assertThat(page()).contains("visits", "counter, durable", "value 41");
        run(totemic("data backup saved --token-file operators --node " + ADDRESS));

        stop();
        start();
        assertThat(call("increment", "{'counter': 'visits'}")).contains("\"value\":42");
        assertThat(call("destroy-counter", "{'counter': 'visits'}")).contains("\"done\"");

        stop();
        Files.move(directory.resolve("state"), directory.resolve("lost"));
        final String restored = run(totemic("data restore saved state --node-id 1"));
        start();
        assertThat(call("increment", "{'counter': 'visits', 'by': 0}"))
                .as(restored)
                .contains("\"value\":41");
    }

    private void writeSecret(final String name, final String text) throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(directory.resolve(name), text), PosixFilePermissions.fromString("rw-------"));
    }

    private void start() throws IOException {
        final String options = "--client-token-file clients --http-token-file operators --http " + ADDRESS;
        keeper = new ProcessBuilder(totemic("node --config corosync.conf " + options))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        Waits.awaitUntil(() -> run(List.of("curl", "-s", "-w", " %{http_code}", ADDRESS + "/ready"))
                .endsWith(" 200"));
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (keeper != null) {
            keeper.destroy();
            keeper.waitFor();
        }
    }

    private static List<String> totemic(final String line) {
        final List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Daemon.class.getName()));
        command.addAll(List.of(line.split(" ")));
        return command;
    }

    private String get(final String path) {
        return run(List.of("curl", "-sS", ADDRESS + path));
    }

    private String call(final String name, final String json) {
        final String token = "Authorization: Bearer " + TOKEN;
        return run(List.of("curl", "-sS", "-H", token, ADDRESS + "/client/" + name, "-d", json.replace('\'', '"')));
    }

    /** The text of the page, as soon as it shows the counter. */
    private String page() throws IOException {
        final Process driver = new ProcessBuilder("chromedriver", "--silent", "--port=" + DRIVER_PORT).start();
        try {
            Waits.awaitUntil(() -> drive("/status", "{}").contains("value"));
            final String session =
                    "/session/" + drive("/session", BROWSER).replaceAll("(?s).*\"sessionId\":\"(\\w+).*", "$1");
            drive(session + "/url", "{'url': 'http://" + ADDRESS + "'}");
            final String script = "{'script': 'return document.body.innerText', 'args': []}";
            Waits.awaitUntil(() -> drive(session + "/execute/sync", script).contains("counter, durable"));
            return drive(session + "/execute/sync", script);
        } finally {
            drive("/shutdown", "{}");
            driver.destroy();
        }
    }

    private String drive(final String path, final String json) {
        return run(List.of("curl", "-s", "-m", "60", "127.0.0.1:" + DRIVER_PORT + path, "-d", json.replace('\'', '"')));
    }

    private String run(final List<String> command) {
        try {
            final Process process = new ProcessBuilder(command)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .start();
            return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
