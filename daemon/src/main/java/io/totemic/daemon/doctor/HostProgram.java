/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.doctor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** A program of the host that {@code totemic doctor} asks. */
record HostProgram(Path path) {
    /** Longer answers are cut off. */
    static final int ANSWER_MAX_BYTES = 32 * 1024 * 1024;

    private static final long ANSWER_WITHIN_S = 10;

    /** The program of this name in the folders for administrators below {@code root}. */
    static Optional<HostProgram> find(final Path root, final String name) {
        return Stream.of("usr/sbin", "usr/local/sbin")
                .map(folder -> root.resolve(folder).resolve(name))
                .filter(Files::exists)
                .findFirst()
                .map(HostProgram::new);
    }

    /** What it prints with this option; empty if it fails or takes too long. */
    Optional<byte[]> answerTo(final String option) throws InterruptedException {
        try {
            final Process process = new ProcessBuilder(path.toString(), option)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                // A long answer fills the pipe, so it must be read while the program runs.
                final byte[] answer =
                        CompletableFuture.supplyAsync(() -> outputOf(process)).get(ANSWER_WITHIN_S, TimeUnit.SECONDS);
                return process.waitFor(ANSWER_WITHIN_S, TimeUnit.SECONDS) && process.exitValue() == 0
                        ? Optional.of(answer)
                        : Optional.empty();
            } finally {
                process.destroyForcibly();
            }
        } catch (final IOException | ExecutionException | TimeoutException broken) {
            return Optional.empty();
        }
    }

    private static byte[] outputOf(final Process process) {
        try {
            return process.getInputStream().readNBytes(ANSWER_MAX_BYTES);
        } catch (final IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
