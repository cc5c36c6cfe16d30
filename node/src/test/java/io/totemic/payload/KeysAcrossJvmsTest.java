/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** JVMs with other orders of loading classes, locales and settings, write equal keys alike. */
@Tag("full")
final class KeysAcrossJvmsTest {
    private static final int SEEDS = 60;

    /** The digest of what Java 17 and Jackson 2.21 have written, as in the files of 0.6. */
    private static final String WRITTEN_BY_JAVA_17 = "95703e592363101431fa95d0645649907eb4b83c2d3a420f23f313583198e2fb";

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
        final List<String> first = keys(PrintKeys.FirstU.class, List.of());

        assertThat(first).hasSize(SEEDS * KeySamples.kinds().size()).noneMatch(line -> line.contains("refused"));
        assertThat(first).containsAll(KeyBytesTest.linesOf("key-bytes.txt"));
        assertThat(sha256(first)).isEqualTo(WRITTEN_BY_JAVA_17);
        assertThat(keys(PrintKeys.FirstV.class, OTHER_SETTINGS)).isEqualTo(first);
    }

    private static String sha256(final List<String> lines) throws NoSuchAlgorithmException {
        final byte[] text = (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8);
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text));
    }

    private List<String> keys(final Class<?> loadedFirst, final List<String> settings) throws Exception {
        final Path java = Path.of(System.getProperty("java.home"), "bin", "java");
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
