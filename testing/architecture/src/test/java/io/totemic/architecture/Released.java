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
import java.util.List;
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

    /** The text of the only file of this release whose path ends so. Modules may have moved since. */
    String read(final String ending) throws IOException {
        final List<String> paths = git("ls-tree", "-r", "--name-only", commit)
                .lines()
                .filter(path -> path.endsWith(ending))
                .toList();
        assertThat(paths).as(ending + " in " + version).hasSize(1);
        return git("show", commit + ":" + paths.get(0));
    }

    private String git(final String... arguments) throws IOException {
        final Process git = new ProcessBuilder(
                        Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
                .directory(HOME.toFile())
                .redirectErrorStream(true)
                .start();
        final String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(git.onExit().join().exitValue())
                .withFailMessage("release %s needs a clone with the whole history: %s", version, output)
                .isZero();
        return output;
    }
}
