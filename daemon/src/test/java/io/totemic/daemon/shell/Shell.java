/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.totemic.client.TotemicClient;
import io.totemic.daemon.Daemon;
import io.totemic.daemon.LoneNode;
import io.totemic.daemon.node.RunningNode;
import io.totemic.management.ManagementSettings;
import io.totemic.management.access.AccessSettings;
import io.totemic.node.Instrumentation;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A keeper in this JVM, a Java client of it, and commands in JVMs of their own. */
final class Shell implements AutoCloseable {
    record Result(int status, String output, String errors) {}

    static final String OPERATOR = "token-of-the-operators";

    final RunningNode keeper;
    final TotemicClient client;
    final Path tokenOfOperators;
    private final Path directory;
    private final Path token;
    private final List<Process> started = new ArrayList<>();

    Shell(final Path directory) throws Exception {
        this.directory = directory;
        token = Files.writeString(Files.createTempFile(directory, "token", ""), "token-of-the-clients");
        tokenOfOperators = Files.writeString(Files.createTempFile(directory, "token", ""), OPERATOR);
        final String text =
                LoneNode.text(directory.resolve("state"), LoneNode.freeUdpPort()) + "totemic {\n keep: yes\n}\n";
        keeper = RunningNode.start(
                Files.writeString(directory.resolve("corosync.conf"), text),
                LoneNode.SELF,
                ManagementSettings.parse(":0")
                        .withAccess(new AccessSettings(Optional.empty(), Optional.empty(), true))
                        .withClientTokenFile(token)
                        .withTokenFile(tokenOfOperators),
                Instrumentation.NONE);
        client = TotemicClient.builder(keeper.httpUrl()).tokenFile(token).connect();
    }

    /** Starts {@code totemic} with these words, followed by arguments that may have blanks. */
    Process start(final String words, final String... more) throws IOException {
        final List<String> line = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                Daemon.class.getName()));
        line.addAll(List.of(words.split(" ")));
        line.addAll(List.of(more));
        return start(line);
    }

    /** Starts any program with the variables by which clients find the keeper. */
    Process start(final List<String> line) throws IOException {
        final ProcessBuilder builder = new ProcessBuilder(line).directory(directory.toFile());
        builder.environment()
                .putAll(Map.of(
                        "TOTEMIC_SERVERS", keeper.httpUrl(), "TOTEMIC_TOKEN_FILE", token.toString(), "LC_ALL", "C"));
        final Process process = builder.start();
        started.add(process);
        return process;
    }

    Result run(final String words, final String... more) throws Exception {
        return finish(start(words, more), "");
    }

    /** Runs {@code totemic data destroy} with these words, as an operator. */
    Result destroy(final String words) throws Exception {
        return run("data destroy --accept-data-loss --token-file " + tokenOfOperators + " " + words);
    }

    static Result finish(final Process process, final String input) throws Exception {
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(UTF_8));
        }
        return new Result(
                process.waitFor(),
                new String(process.getInputStream().readAllBytes(), UTF_8),
                new String(process.getErrorStream().readAllBytes(), UTF_8));
    }

    @Override
    public void close() {
        started.forEach(Process::destroyForcibly);
        client.close();
        keeper.stop();
    }
}
