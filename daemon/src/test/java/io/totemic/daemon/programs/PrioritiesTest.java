/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.programs;

import static io.totemic.waits.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.daemon.LoneNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The priorities of a daemon that leads its session, as a service does. */
@Tag("slow")
final class PrioritiesTest {

    /**
     * Runs in the session of the node, and so in its scheduling group. For five seconds, the node shares a core with a
     * busy loop that always comes first. The node looks at its priorities every two seconds.
     */
    private static final String STARVED_NODE = """
            node=$$
            (
                until [ -e ready ] || [ ! -d /proc/$node ]; do sleep 0.1; done
                sleep 3
                core=$(taskset -cp $node | grep -o '[0-9]*$')
                taskset -acp $core $node && chrt -aip 0 $node &&
                    taskset -c $core timeout 5 sh -c 'while :; do :; done'
                [ $? = 124 ] || exit
                sleep 5
                sed 's/.*) //' /proc/$node/task/*/stat | cut -d' ' -f17 >partial
                mv partial niceness
            ) >/dev/null &
            exec ./totemic node -c corosync.conf --http 127.0.0.1:0
            """;

    @TempDir
    private Path home;

    @Test
    void shouldStayAsTheyWereAfterSecondsWithoutACore() throws IOException, InterruptedException {
        Files.writeString(home.resolve("corosync.conf"), LoneNode.text(home.resolve("state"), LoneNode.freeUdpPort()));
        Launcher.install(home);
        final Path output = home.resolve("output");
        final ProcessBuilder builder = new ProcessBuilder("setsid", "bash", "-c", STARVED_NODE)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        final Process node = builder.start();
        try {
            within(Duration.ofSeconds(90)).until(() -> Files.readString(output).contains("HTTP on"));
            Files.createFile(home.resolve("ready"));
            within(Duration.ofSeconds(90)).until(() -> Files.exists(home.resolve("niceness")));

            final List<String> niceness = Files.readAllLines(home.resolve("niceness"));
            assertThat(niceness).hasSizeGreaterThan(10).containsOnly(niceness.get(0));
        } finally {
            assertThat(node.destroyForcibly().waitFor(90, TimeUnit.SECONDS)).isTrue();
        }
    }
}
