/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.programs;

import static io.totemic.waits.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.totemic.daemon.LoneNode;
import io.totemic.daemon.host.TrustedPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The launcher and the daemon under real control groups and mounts, which need root. */
@Tag("full")
final class HostLimitsTest {
    private static final Duration DEADLINE = Duration.ofSeconds(90);
    private static final String QUICK = "-XX:TieredStopAtLevel=1";
    private static final String OPTIONS = " -c corosync.conf --http 127.0.0.1:0";

    @TempDir
    private Path home;

    @BeforeEach
    void configure() throws IOException {
        assumeThat(TrustedPath.isRoot()).isTrue();
        configure(home);
    }

    private static Path configure(final Path folder) throws IOException {
        Files.writeString(
                Files.createDirectories(folder).resolve("corosync.conf"),
                LoneNode.text(folder.resolve("state"), LoneNode.freeUdpPort()));
        return folder;
    }

    private String output() throws IOException {
        return Files.readString(home.resolve(Launcher.OUTPUT));
    }

    private static int statusOf(final ProcessBuilder command) throws IOException, InterruptedException {
        final Process process = command.start();
        try {
            assertThat(process.waitFor(DEADLINE.toSeconds(), TimeUnit.SECONDS)).isTrue();
            return process.exitValue();
        } finally {
            process.destroyForcibly();
        }
    }

    private static void stop(final Process node) throws InterruptedException {
        node.destroy();
        assertThat(node.waitFor(DEADLINE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "TOTEMIC_JAVA_OPTS, -Dnothing, 320",
        "TOTEMIC_JAVA_OPTS, -XX:MaxRAM=4g -XX:MaxRAMPercentage=50, 2048",
        "TOTEMIC_JAVA_OPTS, -Xmx64m, 64",
        "JAVA_TOOL_OPTIONS, -Xmx1g, 1024",
        "JAVA_TOOL_OPTIONS, -Xms512m, 512",
        "JDK_JAVA_OPTIONS, -XX:MaxRAM=2g, 512",
        "JDK_JAVA_OPTIONS, @heap, 700",
        "_JAVA_OPTIONS, -XX:MaxHeapSize=200m, 200"
    })
    void shouldTakeTheHeapFromEachUsualPlace(final String variable, final String options, final long heapMib)
            throws IOException, InterruptedException {
        Files.writeString(home.resolve("heap"), "-Xmx700m");
        final ProcessBuilder command = Launcher.command(home, "", "node");
        command.environment().put(variable, options);
        command.environment().merge("TOTEMIC_JAVA_OPTS", " -XX:+PrintFlagsFinal -version", String::concat);

        assertThat(statusOf(command)).isZero();
        assertThat(output()).containsPattern(" MaxHeapSize += " + (heapMib << 20) + " ");
    }

    @ParameterizedTest
    @CsvSource({"node, 8", "node --check, 8", "doctor --no-service, 1"})
    void shouldNameALimitThatIsTooLowAndWhatItNeeds(final String command, final int status) throws Exception {
        try (ControlGroup group = new ControlGroup("memory").withMemory(256)) {
            assertThat(statusOf(group.around(Launcher.command(home, QUICK, command + OPTIONS))))
                    .isEqualTo(status);
        }
        assertThat(output()).contains("control group is 256 MiB, but the node needs 384 MiB");
        assertThat(home.resolve("state")).doesNotExist();
    }

    @Test
    void shouldStartWithAHeapThatFitsAndReportReadiness() throws Exception {
        try (ControlGroup group = new ControlGroup("memory").withMemory(400)) {
            final ProcessBuilder command = group.around(Launcher.command(home, QUICK, "node" + OPTIONS));
            command.command().addAll(0, List.of("sh", "-c", "exec \"$@\" 3>ready", "sh"));
            command.environment().put("TOTEMIC_NOTIFY_FD", "3");
            final Process node = command.start();
            try {
                within(DEADLINE).until(() -> home.resolve("ready").toFile().length() > 0);

                assertThat(output()).contains("control group is 400 MiB", "144 for its heap", "a heap of 139");
            } finally {
                stop(node);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    mount -t tmpfs -o size=4m none /dev/shm | node --check | 0 | /dev/shm has 4 MiB free
                    mount -t overlay -o lowerdir=etc:/etc none /etc | node --check --service it | 15 | force-filesystem
                    """)
    void shouldNameWhatTheMountsLack(final String mount, final String check, final int status, final String words)
            throws IOException, InterruptedException {
        Files.createFile(Files.createDirectories(home.resolve("etc/libqb")).resolve("force-filesystem-sockets"));
        final ProcessBuilder command = Launcher.command(home, QUICK, check + OPTIONS);
        command.command().addAll(0, List.of("unshare", "--mount", "sh", "-ec", mount + "; exec \"$@\"", "sh"));

        assertThat(statusOf(command)).as("%s", output()).isEqualTo(status);
        assertThat(output()).contains(words);
    }

    /** Neither node has the privilege to raise a priority, as in a container. */
    @Test
    @Tag("slow")
    void shouldBeScheduledLikeItsTwinOnceAProcessorLimitIsRemoved() throws Exception {
        final Path ofTwin = configure(home.resolve("twin"));
        try (ControlGroup group = new ControlGroup("cpu")) {
            final Process twin = withoutPrivilege(Launcher.command(ofTwin, QUICK, "node" + OPTIONS));
            final Process node = withoutPrivilege(group.around(Launcher.command(home, QUICK, "node" + OPTIONS)));
            try {
                within(DEADLINE).until(() -> output().contains("HTTP on"));
                group.limitProcessor(1_000);
                within(DEADLINE).until(() -> output().contains("has reached the processor limit"));
                if (Runtime.getRuntime().availableProcessors() > 1) {
                    within(DEADLINE).until(() -> !schedulingOf(node).equals(schedulingOf(twin)));
                }

                group.limitProcessor(0);

                within(DEADLINE).until(() -> schedulingOf(node).equals(schedulingOf(twin)));
                assertThat(schedulingOf(twin)).hasSize(1);
            } finally {
                group.limitProcessor(0);
                stop(node);
                stop(twin);
            }
        }
    }

    private static Process withoutPrivilege(final ProcessBuilder command) throws IOException {
        command.command().addAll(0, List.of("setpriv", "--bounding-set", "-sys_nice"));
        return command.start();
    }

    /** The niceness, policy and cores of all its threads. */
    private static Set<String> schedulingOf(final Process node) throws IOException {
        try (var threads = Files.list(Path.of("/proc/" + node.pid() + "/task"))) {
            return threads.map(HostLimitsTest::schedulingOf)
                    .filter(each -> !each.isEmpty())
                    .collect(Collectors.toSet());
        }
    }

    private static String schedulingOf(final Path thread) {
        try {
            final String[] fields = Files.readString(thread.resolve("stat"))
                    .replaceFirst(".*\\) ", "")
                    .split(" ", -1);
            return fields[16] + " " + fields[38] + " "
                    + Files.readString(thread.resolve("status")).replaceFirst("(?s).*Cpus_allowed:\\s*(\\S+).*", "$1");
        } catch (final IOException ended) {
            return "";
        }
    }
}
