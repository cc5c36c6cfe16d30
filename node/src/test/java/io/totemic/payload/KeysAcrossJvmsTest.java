/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** JVMs of two versions, with other orders of loading classes, locales and settings, write equal keys alike. */
@Tag("full")
final class KeysAcrossJvmsTest {
    private static final int SEEDS = 60;
    private static final String JACKSON = "-Dpekko.serialization.jackson.";
    private static final List<String> OTHER_SETTINGS = List.of(
            JACKSON + "serialization-features.WRITE_DATES_AS_TIMESTAMPS=on",
            JACKSON + "serialization-features.WRITE_ENUMS_USING_INDEX=on",
            JACKSON + "mapper-features.SORT_PROPERTIES_ALPHABETICALLY=on",
            "-Duser.timezone=Pacific/Auckland",
            "-Duser.language=tr");

    @TempDir
    private Path directory;

    @Test
    void shouldWriteEqualBytes() throws Exception {
        final Path java17 = java(17);
        final Path java25 = java(25);
        final List<String> first = keys(java17, PrintKeys.FirstU.class, List.of());

        assertThat(first).hasSize(SEEDS * KeySamples.kinds().size()).noneMatch(line -> line.contains("refused"));
        assertThat(first).containsAll(KeyBytesTest.linesOf("key-bytes.txt"));
        assertThat(keys(java17, PrintKeys.FirstV.class, OTHER_SETTINGS)).isEqualTo(first);
        assertThat(keys(java25, PrintKeys.FirstV.class, List.of())).isEqualTo(first);
        assertThat(keys(java25, PrintKeys.FirstU.class, OTHER_SETTINGS)).isEqualTo(first);
    }

    /** This JVM, the one that {@code JAVA25_HOME} or its like names, or one in the usual folder. */
    private static Path java(final int version) throws IOException {
        final List<Path> homes = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"))));
        Optional.ofNullable(System.getenv("JAVA" + version + "_HOME"))
                .map(Path::of)
                .ifPresent(homes::add);
        if (Files.isDirectory(Path.of("/usr/lib/jvm"))) {
            try (Stream<Path> installed = Files.list(Path.of("/usr/lib/jvm"))) {
                installed.sorted().forEach(homes::add);
            }
        }
        Path found = null;
        for (final Path home : homes) {
            final Path release = home.resolve("release");
            if (found == null
                    && Files.exists(release)
                    && Files.readString(release).contains("JAVA_VERSION=\"" + version)) {
                found = home.resolve("bin/java");
            }
        }
        assumeTrue(found != null, "install Java " + version + ", or set JAVA" + version + "_HOME");
        return found;
    }

    private List<String> keys(final Path java, final Class<?> loadedFirst, final List<String> settings)
            throws Exception {
        final List<String> command =
                new ArrayList<>(List.of(java.toString(), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.addAll(settings);
        command.addAll(List.of(
                "-cp",
                System.getProperty("java.class.path"),
                PrintKeys.class.getName(),
                "" + SEEDS,
                loadedFirst.getName()));
        final Path output = directory.resolve("keys");
        final Path errors = directory.resolve("errors");
        final Process process = new ProcessBuilder(command)
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(errors)).isZero();
        } finally {
            process.destroyForcibly();
        }
        return Files.readAllLines(output).stream()
                .filter(line -> line.startsWith("key "))
                .toList();
    }
}
