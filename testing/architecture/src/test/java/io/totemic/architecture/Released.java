/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A line of {@code .ci/releases}. The files of a release come from Git, where nobody can edit them. */
record Released(String version, String commit) {

    static final Path HOME = Path.of("../..");

    /** This release and all later ones, oldest first. */
    static List<Released> since(final String version) throws IOException {
        final List<Released> releases = Files.readAllLines(HOME.resolve(".ci/releases")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" +", -1))
                .map(columns -> new Released(columns[0], columns[1]))
                .dropWhile(release -> !release.version().equals(version))
                .toList();
        assertThat(releases).as("the releases since " + version).isNotEmpty();
        return releases;
    }

    static Released last() throws IOException {
        final List<Released> all = since("0.1");
        return all.get(all.size() - 1);
    }

    /** The text of the only file of this release whose path ends so. Modules may have moved since. */
    String read(final String ending) throws IOException {
        final List<String> texts = readAll(path -> path.endsWith(ending));
        assertThat(texts.size()).as("files like %s in %s", ending, version).isOne();
        return texts.get(0);
    }

    List<String> readAll(final Predicate<String> isWanted) throws IOException {
        final List<String> texts = new ArrayList<>();
        for (final String path : git("ls-tree", "-r", "--name-only", commit)
                .lines()
                .filter(isWanted)
                .toList()) {
            texts.add(git("show", commit + ":" + path));
        }
        return texts;
    }

    static String git(final String... arguments) throws IOException {
        final Process git = new ProcessBuilder(
                        Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
                .directory(HOME.toFile())
                .redirectErrorStream(true)
                .start();
        final String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(git.onExit().join().exitValue())
                .withFailMessage("this test needs a clone with the whole history: %s", output)
                .isZero();
        return output;
    }
}
