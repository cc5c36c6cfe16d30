/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Compiles a program that is among the resources. */
public final class CProgram {
    private CProgram() {}

    /** Compiles {@code name.c} of the package of {@code beside} into {@code directory}; returns the program. */
    public static Path compile(
            final Class<?> beside, final String name, final Path directory, final String... libraries)
            throws IOException, InterruptedException {
        try (InputStream source = beside.getResourceAsStream(name + ".c")) {
            Files.copy(source, directory.resolve(name + ".c"));
        }
        final List<String> command = new ArrayList<>(List.of("gcc", "-O2", "-o", name, name + ".c"));
        command.addAll(List.of(libraries));
        final Commands.Output gcc = Commands.run(command, directory);
        ScenarioFailure.unless(gcc.status() == 0, "gcc does not compile " + name + ": " + gcc.text());
        return directory.resolve(name);
    }
}
