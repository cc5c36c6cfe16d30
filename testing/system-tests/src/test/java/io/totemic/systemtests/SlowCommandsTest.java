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

    static Stream<String> commands() throws IOException {
        return Files.readAllLines(Path.of("../../.ci/slow-scenarios")).stream().filter(line -> !line.startsWith("#"));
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
                .toList();

        assertThat(commands().map(command -> command.split(" ", 2)[0])).hasSameElementsAs(scenarios);
    }
}
