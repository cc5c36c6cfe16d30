/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.systemtests.harness.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The slow scenarios run rarely, so each build checks that their command lines still exist. */
final class SlowCommandsTest {

    /** These only measure. The scenario {@code steady} checks that an idle ring stays. */
    private static final List<String> MEASUREMENTS = List.of("first-message", "idle");

    static Stream<String> commands() throws IOException {
        return Files.readAllLines(Path.of("../../.ci/slow-scenarios")).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> line.substring(line.indexOf(' ') + 1));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldNameAScenario(final String command) {
        assertThat(Scenarios.parse(command)).isInstanceOf(Scenario.class);
    }

    @Test
    void shouldLeaveOutNoScenario() throws IOException {
        final List<String> scenarios = SystemTests.commandLine().getSubcommands().entrySet().stream()
                .filter(command -> command.getValue().getCommand() instanceof Scenario)
                .map(Map.Entry::getKey)
                .filter(name -> !MEASUREMENTS.contains(name))
                .toList();

        assertThat(commands().map(command -> command.split(" ", 2)[0])).hasSameElementsAs(scenarios);
    }
}
