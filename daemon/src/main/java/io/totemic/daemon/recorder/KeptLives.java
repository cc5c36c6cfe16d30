/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.recorder;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The files of the recorder in a state directory: how many are kept, and which ones. */
final class KeptLives {

    /** Number of files of a node, including that of the running one. */
    static final int MAX = 6;

    /** A node that fails at each start must not displace the life in which the trouble began. */
    private static final long SHORT_MS = 60_000;

    /** A file and when the life began, in ms since 1970. */
    private record Life(Path file, long beganMs) {

        boolean isShort() throws IOException {
            return Files.getLastModifiedTime(file).toMillis() - beganMs < SHORT_MS;
        }
    }

    private KeptLives() {}

    /** The files in {@code directory} whose names begin so, in the order of the lives. */
    static List<Path> in(final Path directory, final String prefix) throws IOException {
        return lives(directory, prefix).stream().map(Life::file).toList();
    }

    /** The file for a new life. It comes after all others, also if the clock has been set back. */
    static Path next(final Path directory, final String prefix, final long beganMs) throws IOException {
        return directory.resolve(prefix
                + lives(directory, prefix).stream()
                        .mapToLong(life -> life.beganMs() + 1)
                        .reduce(beganMs, Math::max));
    }

    private static List<Life> lives(final Path directory, final String prefix) throws IOException {
        final List<Life> lives = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, prefix + "*")) {
            for (final Path file : files) {
                final String name = file.getFileName().toString();
                try {
                    lives.add(new Life(file, Long.parseLong(name.substring(name.lastIndexOf('_') + 1))));
                } catch (final NumberFormatException other) {
                    // Not one of ours.
                }
            }
        }
        lives.sort(Comparator.comparingLong(Life::beganMs).thenComparing(Life::file));
        return lives;
    }

    /**
     * Removes files until there is space for another one. Lives of less than a minute go first, except the last one;
     * then the oldest.
     */
    static void makeSpace(final Path directory, final String prefix) throws IOException {
        final List<Life> lives = lives(directory, prefix);
        while (lives.size() >= MAX) {
            Life removed = lives.get(0);
            for (final Life life : lives.subList(0, lives.size() - 1)) {
                if (life.isShort()) {
                    removed = life;
                    break;
                }
            }
            Files.delete(removed.file());
            lives.remove(removed);
        }
    }
}
