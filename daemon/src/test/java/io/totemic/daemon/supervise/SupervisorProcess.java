/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.supervise;

import io.totemic.daemon.Daemon;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** {@code totemic supervise} in a JVM of its own. All its processes have a mark in their environment. */
final class SupervisorProcess implements AutoCloseable {

    private static final String CLASS_PATH =
            System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(60);

    private final String mark = "/supervise-test-" + UUID.randomUUID();
    private final Process process;
    private final Path log;

    SupervisorProcess(final Path directory, final String... arguments) throws IOException {
        final List<String> line = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx64m",
                "-Djava.io.tmpdir=" + directory,
                "-cp",
                CLASS_PATH,
                Daemon.class.getName(),
                "supervise"));
        line.addAll(List.of(arguments));
        log = directory.resolve("log");
        final ProcessBuilder builder =
                new ProcessBuilder(line).redirectErrorStream(true).redirectOutput(log.toFile());
        // The guard inherits no other variable.
        builder.environment().put("PATH", System.getenv("PATH") + ":" + mark);
        process = builder.start();
    }

    Process process() {
        return process;
    }

    /** Waits until the log has {@code count} lines with {@code text}. */
    void awaitLines(final String text, final int count) throws Exception {
        await(() -> lines(text) >= count);
    }

    long lines(final String text) throws IOException {
        return Files.readAllLines(log).stream()
                .filter(line -> line.contains(text))
                .count();
    }

    void await(final Callable<Boolean> condition) throws Exception {
        final long startNs = System.nanoTime();
        while (!condition.call()) {
            if (System.nanoTime() - startNs > PATIENCE_NS) {
                throw new AssertionError("waited too long for a supervisor that printed\n" + Files.readString(log));
            }
            Thread.sleep(5);
        }
    }

    /** The ended children that the supervisor has not removed from the process table. */
    List<String> zombies() throws IOException {
        final List<String> zombies = new ArrayList<>();
        for (final Path directory : processes()) {
            final String stat = read(directory.resolve("stat"));
            // The name, in brackets, may contain anything.
            if (stat.substring(stat.lastIndexOf(')') + 1).startsWith(" Z " + process.pid() + " ")) {
                zombies.add(stat);
            }
        }
        return zombies;
    }

    /** The process ids of everything that the supervisor has started and that still runs. */
    List<String> left() throws IOException {
        final List<String> left = new ArrayList<>();
        for (final Path directory : processes()) {
            final String id = directory.getFileName().toString();
            if (!id.equals(Long.toString(process.pid()))
                    && read(directory.resolve("environ")).contains(mark)) {
                left.add(id);
            }
        }
        return left;
    }

    private static List<Path> processes() throws IOException {
        final List<Path> directories = new ArrayList<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
            all.forEach(directories::add);
        }
        return directories;
    }

    private static String read(final Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
        } catch (final IOException ended) {
            return "";
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
