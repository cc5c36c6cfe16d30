/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class DaemonTest {

    private static List<String> names() {
        return List.copyOf(Daemon.commandLine().getSubcommands().keySet());
    }

    @Test
    void shouldKnowAllCommandsInTheOrderOfTheUsageText() {
        assertThat(names())
                .containsExactly(
                        "node",
                        "status",
                        "state",
                        "data",
                        "lock",
                        "setup",
                        "renew",
                        "keygen",
                        "rekey",
                        "supervise",
                        "quorumtool",
                        "cfgtool",
                        "cmapctl",
                        "cpgtool",
                        "notifyd",
                        "blackbox",
                        "doctor",
                        "demo",
                        "demo-node",
                        "warm-up",
                        "warm-up-shell",
                        "help");
    }

    @ParameterizedTest
    @MethodSource("names")
    void shouldDescribeACommandAloneAsAmongAll(final String name) {
        final CommandLine alone = Daemon.commandLine(name).getSubcommands().get(name);
        final CommandLine among = Daemon.commandLine().getSubcommands().get(name);

        assertThat(alone.getUsageMessage()).isEqualTo(among.getUsageMessage()).contains("totemic " + name);
        assertThat(alone.isUnmatchedOptionsArePositionalParams())
                .isEqualTo(among.isUnmatchedOptionsArePositionalParams());
    }

    @Test
    void shouldReadOnlyTheCommandThatIsNamed() {
        assertThat(Daemon.commandLine("node").getSubcommands()).containsOnlyKeys("node");
    }

    @Test
    void shouldLeaveTheArgumentsOfASupervisedCommandAlone() {
        assertThat(Daemon.commandLine("supervise").isExpandAtFiles()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"help", "--help", "--version", "nodes", ""})
    void shouldKnowAllCommandsWhenNoneIsNamed(final String first) {
        assertThat(Daemon.commandLine(first).getSubcommands().keySet()).containsExactlyElementsOf(names());
    }
}
