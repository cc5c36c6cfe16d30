/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.ipc.tool.ToolClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs Corosync's own tools and those of Totemic on node 1 of three. Their output must be the same as with Corosync:
 * with all nodes up, with one node down, and without quorum. Requires root and Corosync's tools; the nodes have their
 * own network namespace.
 */
@Tag("full")
class CorosyncToolsTest {

    private static final int NODES = 3;
    private static final long PATIENCE_S = 90;
    private static final String TITLE = "#### ";
    private static final String PREFIX = "corosync-";

    /** The output of each call in a file, as {@link ToolCalls} prints it. */
    private static final String RUN_CALLS = """
            while read -r call; do
                echo "#### $call"
                corosync-$call 2>"$0.errors" </dev/null
                status=$?
                cat "$0.errors"
                echo "exit $status"
            done <"$0"
            """;

    @TempDir
    Path directory;

    private final List<Process> processes = new ArrayList<>();
    private long namespace;

    @AfterEach
    void stop() throws InterruptedException {
        for (final Process process : processes) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void shouldSayWhatTheySayWithCorosync() throws Exception {
        Assumptions.assumeTrue(isPossible());
        final Process holder = start(List.of("unshare", "-n", "sleep", "600"));
        namespace = holder.pid();
        final Path outside = Files.readSymbolicLink(Path.of("/proc/self/ns/net"));
        awaitUntil(() -> !Files.readSymbolicLink(Path.of("/proc/" + namespace + "/ns/net"))
                .equals(outside));
        assertThat(run("ip", "link", "set", "lo", "up")).isEqualTo("exit 0\n");
        compareCalls();
        final List<Process> nodes = new ArrayList<>();
        for (int id = 1; id <= NODES; id++) {
            nodes.add(startNode(id));
            // Only one process can serve clients: the first node.
            awaitMembers(id == 1 ? 1 : 0);
        }

        final Map<String, String> expected = expected();
        awaitMembers(NODES);
        compare("healthy", expected);
        compareCalls();
        final Path notices = directory.resolve("notices");
        start(inNamespace("corosync-notifyd", "-f", "-l", "-o", "-n"), notices);
        // The connection is reported from keys that are compared only periodically, like those of links.
        awaitNotices(notices, "[1] is now quorate", "is now connected to corosync");
        end(nodes.get(2));
        awaitMembers(2);
        compare("down", expected);
        awaitNotices(notices, "[1] link 0 to node 3 is now disconnected");
        end(nodes.get(1));
        awaitMembers(1);
        compare("inquorate", expected);
        awaitNotices(
                notices,
                "[3] ip:127.0.0.3 left",
                "[1] link 0 to node 2 is now disconnected",
                "[2] ip:127.0.0.2 left",
                "[1] has lost quorum");
    }

    /** Waits until {@code corosync-notifyd} has reported all this. */
    private static void awaitNotices(final Path notices, final String... wanted) throws Exception {
        final long untilNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        while (System.nanoTime() < untilNs && !Arrays.stream(wanted).allMatch(Files.readString(notices)::contains)) {
            TimeUnit.MILLISECONDS.sleep(100);
        }
        assertThat(Files.readString(notices)).contains(wanted);
    }

    private void compare(final String state, final Map<String, String> expected) throws Exception {
        int compared = 0;
        for (final Map.Entry<String, String> each : expected.entrySet()) {
            final String[] title = each.getKey().split(" ", 2);
            if (title[0].equals(state)) {
                assertThat(masked(run(title[1].split(" ", -1))))
                        .as(each.getKey())
                        .isEqualTo(each.getValue());
                assertThat(masked(run(own(ToolClient.class, title[1].substring(PREFIX.length())))))
                        .as("Totemic's own %s", each.getKey())
                        .isEqualTo(each.getValue());
                compared++;
            }
        }
        assertThat(compared).isPositive();
    }

    /** Compares the output of many calls, mistakes included, with that of Corosync's tools. */
    private void compareCalls() throws Exception {
        final Path calls = directory.resolve("calls");
        try (InputStream file = CorosyncToolsTest.class.getResourceAsStream("/corosync-tool-calls.txt")) {
            Files.write(calls, file.readAllBytes());
        }
        final Map<String, String> expected = sections(run("sh", "-c", RUN_CALLS, calls.toString()));
        final Map<String, String> own = sections(run(own(ToolCalls.class, calls.toString())));
        assertThat(expected).hasSameSizeAs(Files.readAllLines(calls));
        expected.forEach((call, said) -> assertThat(own.get(call)).as(call).isEqualTo(said));
    }

    private static String[] own(final Class<?> main, final String arguments) {
        return (java() + " -XX:TieredStopAtLevel=1 -cp " + classPath() + " " + main.getName() + " " + arguments)
                .split(" ");
    }

    private static String java() {
        return ProcessHandle.current().info().command().orElse("java");
    }

    private static String classPath() {
        return System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    }

    private static String masked(final String text) {
        return text.replaceAll("(Date: +|Ring ID: +|mtu: ).*", "$1*");
    }

    private static Map<String, String> expected() throws IOException {
        try (InputStream file = CorosyncToolsTest.class.getResourceAsStream("/corosync-tools.txt")) {
            return sections(new String(file.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    /** The text after each title. */
    private static Map<String, String> sections(final String text) {
        final Map<String, String> sections = new LinkedHashMap<>();
        Arrays.stream(text.split(TITLE, -1)).skip(1).forEach(section -> {
            final int end = section.indexOf('\n');
            sections.put(section.substring(0, end), section.substring(end + 1));
        });
        return sections;
    }

    /** Waits until the tools list {@code count} nodes; 0 for any number. */
    private void awaitMembers(final int count) throws Exception {
        final long untilNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        String listed = "";
        while (count > 0 && System.nanoTime() < untilNs) {
            listed = run("corosync-quorumtool", "-l");
            if (listed.lines().filter(line -> line.matches(" +[0-9]+ .*")).count() == count) {
                return;
            }
            TimeUnit.MILLISECONDS.sleep(200);
        }
        assertThat(count).as("members, not %s", listed).isZero();
    }

    private Process startNode(final int id) throws IOException {
        final Path state = Files.createDirectory(directory.resolve("node-" + id));
        final StringBuilder nodes = new StringBuilder();
        for (int each = 1; each <= NODES; each++) {
            nodes.append("node {\n nodeid: " + each + "\n name: n" + each + "\n ring0_addr: 127.0.0." + each + "\n}\n");
        }
        final Path config = Files.writeString(
                state.resolve("corosync.conf"),
                "totem {\n version: 2\n transport: knet\n secauth: off\n token: 2000\n}\n"
                        + "quorum {\n provider: corosync_votequorum\n}\nsystem {\n state_dir: " + state + "\n}\n"
                        + "logging {\n to_stderr: yes\n}\nnodelist {\n" + nodes + "}\n");
        return start(inNamespace(
                java(),
                "-Xmx160m",
                "--add-opens",
                "java.base/jdk.internal.misc=ALL-UNNAMED",
                "--add-opens",
                "java.base/sun.nio.ch=ALL-UNNAMED",
                "-cp",
                classPath(),
                Daemon.class.getName(),
                "node",
                "-c",
                config.toString(),
                "--node-id",
                Integer.toString(id),
                "--http",
                "127.0.0." + id + ":7626"));
    }

    private static void end(final Process node) throws InterruptedException {
        node.descendants().forEach(ProcessHandle::destroy);
        node.destroy();
        assertThat(node.waitFor(PATIENCE_S, TimeUnit.SECONDS)).isTrue();
    }

    private Process start(final List<String> command) throws IOException {
        return start(command, Files.createTempFile(directory, "process-", ".log"));
    }

    private Process start(final List<String> command, final Path log) throws IOException {
        final Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        processes.add(process);
        return process;
    }

    /** The output of a command in the namespace, and its exit status. */
    private String run(final String... command) throws Exception {
        final Process process = new ProcessBuilder(inNamespace(command))
                .redirectErrorStream(true)
                .start();
        final String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return said + "exit " + process.waitFor() + "\n";
    }

    private List<String> inNamespace(final String... command) {
        final List<String> whole = new ArrayList<>(List.of("nsenter", "-t", Long.toString(namespace), "-n"));
        whole.addAll(List.of(command));
        return whole;
    }

    private static boolean isPossible() throws Exception {
        try {
            for (final String[] command : new String[][] {
                {"unshare", "-n", "ip", "link"},
                {"corosync-quorumtool", "-V"},
                {"corosync-cfgtool", "-h"},
                {"sh", "-c", "command -v corosync-notifyd"}
            }) {
                final Process process = new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
                if (process.waitFor() != 0) {
                    return false;
                }
            }
            return true;
        } catch (final IOException absent) {
            return false;
        }
    }
}
