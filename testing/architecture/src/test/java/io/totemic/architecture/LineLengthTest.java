/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Lines of code, comments and pages have at most 120 characters: longer ones hide what a change has changed. Only the
 * rows of tables may be longer. The formatter breaks neither comments nor strings.
 */
final class LineLengthTest {

    private static final int LIMIT_CHARACTERS = 120;
    private static final Path HOME = Path.of("../..").toAbsolutePath().normalize();
    private static final Pattern FILES = Pattern.compile(".*\\.(java|scala|c|md|sh|conf|tla)|totemic");
    private static final Set<String> NOT_OURS = Set.of("target", ".git", ".idea");

    /** In Markdown, and in text blocks that are read as tables. */
    private static final Pattern ROW = Pattern.compile("\\s*\\|.*|.* \\| .*");

    @Test
    void shouldHaveNoLinesThatAreTooLong() throws IOException {
        final List<String> tooLong = new ArrayList<>();
        for (final Path file : files()) {
            final List<String> lines = Files.readAllLines(file);
            for (int i = 0; i < lines.size(); i++) {
                final String line = lines.get(i);
                if (line.codePointCount(0, line.length()) > LIMIT_CHARACTERS
                        && !ROW.matcher(line).matches()) {
                    tooLong.add(HOME.relativize(file) + ":" + (i + 1) + ": " + line.strip());
                }
            }
        }

        assertThat(tooLong).isEmpty();
    }

    static List<Path> files() throws IOException {
        final List<Path> files = new ArrayList<>();
        Files.walkFileTree(HOME, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(final Path directory, final BasicFileAttributes attributes) {
                return NOT_OURS.contains(String.valueOf(directory.getFileName()))
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(final Path file, final BasicFileAttributes attributes) {
                if (FILES.matcher(file.getFileName().toString()).matches()) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        assertThat(files).hasSizeGreaterThan(1_000);
        return files;
    }
}
