/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.daemon.Daemon;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.assertj.core.data.Index;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Starts {@code totemic node} as a separate process that must refuse to start, and checks its output and exit status.
 */
@Tag("full")
final class NodeCommandTest {

    private static final String GOOD = """
            totem {
                version: 2
                secauth: off
            }
            nodelist {
                node {
                    nodeid: 1
                    ring0_addr: 127.0.0.1
                }
                node {
                    nodeid: 2
                    ring0_addr: 127.0.0.2
                }
            }
            quorum {
                provider: corosync_votequorum
            }
            """;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--http-token-file /no/token | 8 | /no/token: there is no such file",
                "--check --https :1 --https-certificate /no/crt --https-key /no/key | 8 | /no/crt: there is no such file",
                "--https-key /no/key | 2 | HTTPS needs all of",
                "--http-writable | 2 | --http-writable needs"
            })
    void shouldRefuseAccessThatCannotWork(final String options, final int status, final String line) throws Exception {
        final Outcome outcome = node(GOOD, ("--node-id 1 " + options).split(" ", -1));

        assertThat(outcome.standardError().get(0)).contains(line);
        assertThat(outcome.exitStatus()).isEqualTo(status);
        assertNothingStarted();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "nodeid: 2         | nodeid: 1            | corosync.conf:",
                "nodeid: 2         | nodeid: two          | corosync.conf:",
                "ring0_addr: 127.0.0.2\\n    } | ring0_addr: 127.0.0.2 | corosync.conf:",
                "version: 2        | version: 2\\n    token: -1 | corosync.conf:3: totem.token is -1",
                "secauth: off      | keyfile: /no/key | corosync.conf:3: totem.keyfile is /no/key, which does not exist",
                "secauth: off      | crypto_hash: sha224 | corosync.conf:3: totem.crypto_hash is sha224, must be one of none"
            })
    void shouldRefuseABadConfigurationWithOneLineAndStatus8(
            final String part, final String replacement, final String beginning) throws Exception {
        final String bad = GOOD.replace(part.replace("\\n", "\n"), replacement.replace("\\n", "\n"));
        assertThat(bad).isNotEqualTo(GOOD);

        final Outcome outcome = node(bad, "--node-id", "1");

        assertThat(outcome.standardError()).hasSize(1);
        assertThat(outcome.standardError().get(0)).startsWith(directory + "/" + beginning);
        assertThat(outcome.exitStatus()).isEqualTo(8);
        assertNothingStarted();
    }

    /** An ignored line may be the reason why something is missing. */
    @Test
    void shouldTellProblemsAndNoticesOfARefusedFileTogether() throws Exception {
        final Outcome outcome = node(GOOD.replace("totem {", "ttotem {"), "--node-id", "1");

        assertThat(outcome.standardError())
                .hasSize(2)
                .satisfies(
                        line -> assertThat(line).contains("corosync.conf:1: ttotem: unknown section"), Index.atIndex(0))
                .satisfies(line -> assertThat(line).contains("corosync.conf: totem is not set"), Index.atIndex(1));
        assertThat(outcome.exitStatus()).isEqualTo(8);
        assertNothingStarted();
    }

    @Test
    void shouldCheckAFileAndStartNothing() throws Exception {
        final Path config = directory.resolve("corosync.conf");
        Files.writeString(config, GOOD + "service {\n    name: pacemaker\n}\n");

        assertThat(check(config, "--node-id", "2"))
                .isEqualTo(new Checked(
                        0,
                        config + ":18: service: the section has no effect: obsolete; there are no plugins to load, and"
                                + " Pacemaker is started by itself\n" + config
                                + ": system.state_dir is not set. The package uses /var/lib/totemic;"
                                + " without it, a start needs that key or STATE_DIRECTORY\n" + config
                                + ": can be started as node 2 of 2\n",
                        ""));
        assertThat(check(config).err()).contains("select one with --node-id: 1 (127.0.0.1), 2 (127.0.0.2)");
        Files.writeString(config, GOOD.replace("version: 2", "version: 1"));
        assertThat(check(config))
                .isEqualTo(new Checked(8, "", config + ":2: totem.version is 1, must be a whole number, 2..2\n"));
        Files.writeString(directory.resolve("stderr"), "");
        assertNothingStarted();
    }

    private record Checked(int exitStatus, String out, String err) {}

    private static Checked check(final Path config, final String... arguments) {
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final List<String> all = new ArrayList<>(List.of("node", "--check", "-c", config.toString()));
        all.addAll(List.of(arguments));
        final int exitStatus = Daemon.commandLine("node")
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(all.toArray(String[]::new));
        return new Checked(exitStatus, out.toString(), err.toString());
    }

    @Test
    void shouldAskForTheNodeIdWhenSeveralNodesAreOnLoopback() throws Exception {
        final Outcome outcome = node(GOOD);

        assertThat(outcome.standardError())
                .singleElement()
                .asString()
                .contains("--node-id")
                .contains("1 (127.0.0.1), 2 (127.0.0.2)");
        assertThat(outcome.exitStatus()).isEqualTo(8);
        assertNothingStarted();
    }

    @Test
    void shouldRefuseToStartWithoutAStateDirectory() throws Exception {
        final Outcome outcome = node(GOOD, "--node-id", "1");

        assertThat(outcome.standardError()).singleElement().asString().contains("system.state_dir");
        assertThat(outcome.exitStatus()).isEqualTo(16);
        assertNothingStarted();
    }

    private record Outcome(int exitStatus, List<String> standardError) {}

    private Outcome node(final String configuration, final String... arguments)
            throws IOException, InterruptedException {
        final Path config = directory.resolve("corosync.conf");
        Files.writeString(config, configuration);
        final Path standardError = directory.resolve("stderr");
        final List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Daemon.class.getName(),
                "node",
                "--config",
                config.toString()));
        command.addAll(List.of(arguments));
        final Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectError(standardError.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        if (!process.waitFor(30, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new AssertionError("the node did not end");
        }
        return new Outcome(process.exitValue(), Files.readAllLines(standardError, StandardCharsets.UTF_8));
    }

    private void assertNothingStarted() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrder("corosync.conf", "stderr");
        }
    }
}
