/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.mutant;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** A running {@link MutantAgent}. Most mutants are found in less time than a new JVM needs to compile the simulator. */
final class WarmJvm implements AutoCloseable {

    private final Process process;

    /** Starts it with this command, to which the agent and the main class are added. */
    WarmJvm(final List<String> java, final Path directory) throws IOException {
        final Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", MutantAgent.class.getName());
        manifest.getMainAttributes().putValue("Can-Redefine-Classes", "true");
        final Path jar = directory.resolve("agent.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        final List<String> command = new ArrayList<>(java);
        command.addAll(List.of("-javaagent:" + jar, MutantAgent.class.getName()));
        process = new ProcessBuilder(command).redirectErrorStream(true).start();
    }

    /** The result for the mutant with these classes; empty if it needs a JVM of its own. */
    Optional<String> resultOf(final Path classes, final List<String> arguments) throws InterruptedException {
        try {
            process.outputWriter(StandardCharsets.UTF_8)
                    .append(classes + "\t" + String.join("\t", arguments) + "\n")
                    .flush();
            final BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (line.startsWith(MutantRun.RESULT) || line.equals(MutantAgent.REFUSED)) {
                    return Optional.of(line).filter(answer -> answer.startsWith(MutantRun.RESULT));
                }
            }
        } catch (final IOException ended) {
            close();
        }
        process.waitFor();
        return Optional.empty();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
