/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.systemtests.harness.Scenario;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The slow scenarios run rarely, so each build checks that their command lines still exist. */
final class SlowCommandsTest {

    static Stream<String> commands() {
        return Arrays.stream(SlowScenariosTest.class.getDeclaredMethods())
                .map(method -> method.getAnnotation(ValueSource.class))
                .filter(Objects::nonNull)
                .flatMap(source -> Arrays.stream(source.strings()));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void shouldNameAScenario(final String command) {
        assertThat(Scenarios.parse(command)).isInstanceOf(Scenario.class);
    }

    @Test
    void shouldLeaveOutNoScenario() {
        final List<String> scenarios = SystemTests.commandLine().getSubcommands().entrySet().stream()
                .filter(command -> command.getValue().getCommand() instanceof Scenario)
                .map(Map.Entry::getKey)
                // .ci/slow runs this one by the launcher, whose class archive its limit for a start assumes.
                .filter(name -> !name.equals("restart"))
                .toList();

        assertThat(commands().map(command -> command.split(" ", 2)[0])).hasSameElementsAs(scenarios);
    }
}
