/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.programs;

import static io.totemic.waits.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.daemon.LoneNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends signals to a node that the real launcher has started. */
final class SignalsTest {
    /** Not "corosync": under that name, a node of root looks at Corosync's files on this host. */
    private static final String SERVICE = "totemic-signals";

    @TempDir
    private Path home;

    /** {@code sos report} sends SIGUSR2. */
    @Test
    @Tag("full")
    void shouldLogItsStateAndKeepRunning() throws Exception {
        final Path config = home.resolve("corosync.conf");
        Files.writeString(config, LoneNode.text(home.resolve("state"), LoneNode.freeUdpPort()));
        final Process node = launch("node", "--config", config.toString(), "--http", "127.0.0.1:0");
        try {
            awaitLine(node, "HTTP on");

            send("QUIT", node);
            awaitLine(node, "Full thread dump");
            send("USR2", node);

            awaitLine(node, "Frames: ");
            assertThat(output()).containsPattern("State on SIGUSR2: [A-Z]+, ring .*, members");
            node.destroy();
            assertThat(node.waitFor()).isZero();
        } finally {
            node.destroyForcibly().waitFor();
        }
    }

    @Test
    @Tag("full")
    void shouldSurviveWhatCorosyncSurvivesAndEndOnSigquit() throws Exception {
        final Process node = service();
        try {
            assertThat(Files.readString(Path.of("/proc/" + node.pid() + "/cmdline")))
                    .as("what pidof looks at")
                    .startsWith(SERVICE + "\0");
            for (final String signal : "PIPE HUP CHLD URG WINCH TSTP TTIN TTOU STOP CONT USR2".split(" ", -1)) {
                send(signal, node);
            }
            awaitLine(node, "Frames: ");

            shouldLeaveOn("QUIT", node);
        } finally {
            node.destroyForcibly().waitFor();
        }
    }

    /** {@code jcmd} attaches with SIGQUIT. */
    @ParameterizedTest
    @Tag("slow")
    @ValueSource(strings = {"INT", "TERM", "QUIT"})
    void shouldSurviveAThreadDumpAndThenLeave(final String signal) throws Exception {
        final Process node = service();
        try {
            final String jcmd = System.getProperty("java.home") + "/bin/jcmd";
            assertThat(run(jcmd, Long.toString(node.pid()), "Thread.print")).contains("Full thread dump");
            send("USR2", node);
            awaitLine(node, "Frames: ");
            assertThat(output()).doesNotContain("shut down");

            shouldLeaveOn(signal, node);
        } finally {
            node.destroyForcibly().waitFor();
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(strings = {"SEGV", "ABRT"})
    void shouldCrashAndLeaveItsRecording(final String signal) throws Exception {
        final Process node = service();
        try {
            within(Duration.ofSeconds(90)).until(() -> recording().contains("HTTP on"));

            send(signal, node);

            assertThat(node.waitFor(90, TimeUnit.SECONDS)).isTrue();
            assertThat(node.exitValue()).isNotZero();
            assertThat(recording()).contains("HTTP on");
        } finally {
            node.destroyForcibly().waitFor();
        }
    }

    @Test
    @Tag("slow")
    void shouldEndNotifydOnSigquit() throws Exception {
        final Process node = service();
        Process notifyd = null;
        try {
            final Matcher address = Pattern.compile("HTTP on http://([0-9.:]+)").matcher(output());
            assertThat(address.find()).isTrue();
            final Path events = home.resolve("events");
            notifyd = new ProcessBuilder(
                            home.resolve("totemic").toString(), "notifyd", "-fo", "--node", address.group(1))
                    .redirectErrorStream(true)
                    .redirectOutput(events.toFile())
                    .start();
            within(Duration.ofSeconds(90)).until(() -> Files.readString(events).contains("is now quorate"));

            send("QUIT", notifyd);

            assertThat(notifyd.waitFor(90, TimeUnit.SECONDS)).isTrue();
            assertThat(notifyd.exitValue()).isZero();
        } finally {
            if (notifyd != null) {
                notifyd.destroyForcibly().waitFor();
            }
            node.destroyForcibly().waitFor();
        }
    }

    private String recording() throws IOException {
        return run(home.resolve("totemic").toString(), "blackbox", "--state-directory=" + home.resolve("state"));
    }

    private void shouldLeaveOn(final String signal, final Process node) throws Exception {
        send(signal, node);

        assertThat(node.waitFor(90, TimeUnit.SECONDS)).isTrue();
        assertThat(node.exitValue()).isZero();
        assertThat(output()).contains("Node was shut down by a signal");
    }

    /** A service that inherits what a shell gives to a command in the background: SIGINT and SIGQUIT are ignored. */
    private Process service() throws IOException {
        final Path config = home.resolve("corosync.conf");
        Files.writeString(
                config,
                LoneNode.text(home.resolve("state"), LoneNode.freeUdpPort()) + "totemic {\ncorosync_clients: no\n}\n");
        Launcher.install(home);
        final Process node = start(
                System.getProperty("java.home"),
                List.of(
                        "bash",
                        "-c",
                        "ulimit -c 0; trap '' INT QUIT; exec ./totemic node -c corosync.conf --http 127.0.0.1:0"
                                + " --service " + SERVICE));
        boolean isUp = false;
        try {
            awaitLine(node, "HTTP on");
            isUp = true;
            return node;
        } finally {
            if (!isUp) {
                node.destroyForcibly();
            }
        }
    }

    private static void send(final String signal, final Process node) throws IOException {
        assertThat(run("kill", "-" + signal, Long.toString(node.pid()))).isEmpty();
    }

    private static String run(final String... command) throws IOException {
        final Process process =
                new ProcessBuilder(command).redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void shouldChangeNoSignalForCommandsThatRunPrograms() throws Exception {
        final Path java = Files.createDirectories(home.resolve("jdk/bin")).resolve("java");
        Files.writeString(java, "#!/bin/bash\necho \"[$_JAVA_SR_SIGNUM$(trap -p USR2)]\"\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        Files.writeString(home.resolve("jdk/release"), "JAVA_VERSION=\"25\"\n");
        Launcher.install(home);

        // TransparencyTest has the commands whose programs inherit from the caller, and not from the JVM.
        start(home.resolve("jdk").toString(), "notifyd").waitFor();
        assertThat(output()).isEqualTo("[]\n");
        start(home.resolve("jdk").toString(), "node").waitFor();
        assertThat(output()).startsWith("[50");
    }

    private Process launch(final String... arguments) throws IOException {
        Launcher.install(home);
        return start(System.getProperty("java.home"), arguments);
    }

    private Process start(final String jdk, final String... arguments) throws IOException {
        return start(
                jdk,
                Stream.concat(Stream.of(home.resolve("totemic").toString()), Stream.of(arguments))
                        .toList());
    }

    private Process start(final String jdk, final List<String> command) throws IOException {
        final ProcessBuilder builder = new ProcessBuilder(command)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("output").toFile());
        builder.environment().put("JAVA_HOME", jdk);
        return builder.start();
    }

    private void awaitLine(final Process node, final String text) throws IOException {
        within(Duration.ofSeconds(90)).until(() -> !node.isAlive() || output().contains(text));
        assertThat(output()).contains(text);
    }

    private String output() throws IOException {
        return Files.readString(home.resolve("output"));
    }
}
