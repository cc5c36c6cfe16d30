/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.mutant;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Plays the tables that specify replication against a mutant. They are among the tests of their module. */
final class ReplicationTables {
    static final String MODULE = "services/replication";

    private static final String PLAYER = "io.totemic.replicated.engine.core.TableFile";

    private static final String MISMATCH = "mismatch: ";

    private ReplicationTables() {}

    static Path classesIn(final Path root) throws MutantException {
        final Path classes = root.resolve(MODULE + "/target/test-classes");
        if (!Files.exists(classes.resolve(PLAYER.replace('.', '/') + ".class"))) {
            throw new MutantException(
                    "the tables of replication are not compiled: run mvn test-compile -pl " + MODULE + " -am");
        }
        return classes;
    }

    /** The first row that does not hold in the JVM which this command starts; empty if all rows hold. */
    static Optional<String> firstMismatch(final List<String> java)
            throws IOException, InterruptedException, MutantException {
        final List<String> command = new ArrayList<>(java);
        command.add(PLAYER);
        final Process process =
                new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw new MutantException("the tables of replication cannot be played: " + output);
            }
            // The JVM itself may print something too.
            return output.lines()
                    .filter(line -> line.startsWith(MISMATCH))
                    .map(line -> line.substring(MISMATCH.length()))
                    .findFirst();
        } finally {
            process.destroyForcibly();
        }
    }
}
