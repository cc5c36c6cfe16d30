/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.commands;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * A seed that has failed, and whose fault is not mended. It is a line of {@link #LIST}.
 *
 * @param kind the name of a {@link Subject}, or of a fixed scenario
 * @param check the name of the check that fails, or {@link #UNSTEADY}
 */
record OpenSeed(String kind, long seed, String check) {

    /** Relative to the root of the source tree. */
    static final Path LIST = Path.of("testing/simulation-commands/open-seeds.txt");

    /** Stands for the check of a seed that cannot be replayed, because it hangs or does not always fail. */
    static final String UNSTEADY = "Unsteady";

    /** A violation begins with the name of its check and a colon. */
    static String checkOf(final String violation) {
        return violation.split("[:\\s]", 2)[0];
    }

    static List<OpenSeed> readAll(final Path list) throws IOException {
        return Files.readAllLines(list).stream()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(OpenSeed::parse)
                .toList();
    }

    private static OpenSeed parse(final String line) {
        final String[] words = line.split("\\s+", -1);
        if (words.length != 3) {
            throw new IllegalArgumentException("an open seed needs a kind, a seed and a check, but is: " + line);
        }
        return new OpenSeed(words[0], Long.parseLong(words[1]), words[2]);
    }

    /** Begins with a new line, because the last line may lack its end, and be a comment. */
    void appendTo(final Path list) throws IOException {
        Files.writeString(list, "\n" + this + "\n", StandardOpenOption.APPEND);
    }

    @Override
    public String toString() {
        return kind + " " + seed + " " + check;
    }
}
