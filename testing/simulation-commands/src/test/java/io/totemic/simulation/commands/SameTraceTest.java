/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.daemon.Daemon;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One seed gives one trace in any process. Within one process, a dependence on identity hash codes goes unnoticed. */
@Tag("full")
@Tag("virtual")
final class SameTraceTest {
    @Test
    void shouldNotDependOnIdentityHashCodes() throws IOException {
        assertThat(hashes("-XX:hashCode=5")).hasSize(2).containsExactlyInAnyOrderElementsOf(hashes("-XX:hashCode=3"));
    }

    private static List<String> hashes(final String flag) throws IOException {
        final List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UnlockExperimentalVMOptions",
                flag,
                "-cp",
                System.getProperty("java.class.path"),
                Daemon.class.getName()));
        command.addAll(List.of("simulate --nodes 3 --seeds 2 --from 424242 --duration 10s --hashes".split(" ", -1)));
        try (BufferedReader output =
                new ProcessBuilder(command).redirectErrorStream(true).start().inputReader()) {
            return output.lines().filter(line -> line.contains("seed 4242")).toList();
        }
    }
}
